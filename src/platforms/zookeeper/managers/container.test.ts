import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { shellScript } from '../../../remote/shell-file.js';
import { containerLibrary } from './container.js';

/** As `systemctl show` prints a unit. */
function unit(name: string, command: string, folder = '', state = 'enabled'): string {
  return `WorkingDirectory=${folder}
ExecStart={ path=/usr/bin/docker ; argv[]=/usr/bin/${command} ; ignore_errors=no ; pid=0 }
Id=${name}
Restart=no
WantedBy=${state === 'enabled' ? 'multi-user.target' : ''}
ActiveState=active
UnitFileState=${state}
`;
}

const compose = '{"com.docker.compose.project.working_dir":"/srv/coordination"}';

test.each([
  ['a unit', '{}', [unit('zk.service', 'docker run --rm --name test-zk -d image')], 'unit zk.service'],
  ['a unit that names it last', '{}', [unit('zk.service', 'docker start -a test-zk')], 'unit zk.service'],
  ['a unit of Podman', '{"PODMAN_SYSTEMD_UNIT":"zk.service"}', [], 'unit zk.service'],
  [
    'a unit in the folder of its Compose file',
    compose,
    [unit('zk.service', 'docker compose up', '/srv/coordination')],
    'compose zk.service',
  ],
  [
    'a unit that names its Compose file',
    compose,
    [unit('zk.service', 'docker-compose -f /srv/coordination/zk.yml up -d')],
    'compose zk.service',
  ],
  [
    'no unit of Compose in another folder',
    compose,
    [
      unit('exporter.service', 'docker compose up', '/srv/coordination-exporter'),
      unit('backup.service', 'docker compose up', '/srv/coordination/backup'),
    ],
    'removed',
  ],
  [
    'no unit that only pulls images',
    compose,
    [unit('pull.service', 'docker compose pull backup', '/srv/coordination')],
    'removed',
  ],
  [
    'no disabled unit of Compose',
    compose,
    [unit('zk.service', 'docker compose up', '/srv/coordination', 'disabled')],
    'removed',
  ],
  ['an orchestrator', '{"com.docker.swarm.service.name":"zk"}', [], 'again Docker Swarm'],
  [
    'no unit, also not that of a program beside it',
    compose,
    [unit('exporter.service', 'docker run --link test-zk --name exporter image')],
    'removed',
  ],
])('finds what starts a container: %s', (_, labels, units, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-starter-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const program = (name: string, text: string): void =>
    writeFileSync(join(folder, name), `#!/bin/sh\ncat <<'END'\n${text}\nEND\n`, { mode: 0o755 });
  program('docker', `{"AutoRemove":true}${labels}`);
  program('systemctl', [unit('ssh.service', 'sshd -D'), ...units].join('\n'));
  const script = shellScript(containerLibrary, "starter_of 'docker|test-zk|no|host||/data=/srv'");
  const found = execFileSync('sh', ['-uc', script], {
    encoding: 'utf8',
    env: { ...process.env, PATH: `${folder}:${process.env['PATH'] ?? ''}` },
  });
  expect(found.trim()).toBe(expected);
});
