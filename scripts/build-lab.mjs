// Vitest calls this before the tests that start a lab. Otherwise they would run the stand-ins of an earlier build.

export async function setup() {
  await import('../tools/dcos-lab/build.mjs');
}
