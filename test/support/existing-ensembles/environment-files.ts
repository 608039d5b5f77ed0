/** Texts for `EnvironmentFile=`, each with its finding. A server that starts with it gets -Xmx200m only for `options-changed`. */
export const environmentFiles = [
  ['JVMFLAGS="-Xmx200m" # raised\n', 'options-fail'],
  ['JVMFLAGS=-Xmx200m # raised\n', 'options-fail'],
  ['JVMFLAGS="$JVMFLAGS -Xmx200m"\n', 'options-fail'],
  ['export JVMFLAGS=-Xmx96\n', null],
  ['# JVMFLAGS=-Xmx96\r\n; -Xmx96\r\n JVMFLAGS = -Da=#b -Xmx200m \r\n', 'options-changed'],
  ['JVMFLAGS="-Da=b \\\n  -Xmx200m"', 'options-changed'],
  ["JVMFLAGS='-Da=b\n-Xmx200m'\n", 'options-changed'],
] as const;
