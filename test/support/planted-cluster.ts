/** The text of a cluster file of three members on this machine, whose commands are all `command`. No server runs there. */
export function plantedCluster(command: string, keys: object = {}): string {
  const addresses = ['127.79.0.1', '127.79.0.2', '127.79.0.3'];
  const names = ['start', 'stop', 'running', 'enable', 'disable', 'enabled'];
  return JSON.stringify({
    schema: 'succession.cluster/1',
    name: 'planted',
    platform: 'zookeeper',
    idPolicy: 'explicit',
    zookeeper: { version: '3.8.0', clientPort: 21_819 },
    ensemble: addresses.map((address, index) => ({ id: index + 1, address })),
    hosts: addresses.map((address) => ({ address, directory: '/nonexistent' })),
    transport: 'local',
    paths: { configuration: '{directory}/zoo.cfg', dataDirectory: '{directory}/data' },
    commands: Object.fromEntries(names.map((name) => [name, `${command}; exit 1`])),
    ...keys,
  });
}
