// The operator of a DC/OS cluster reaches only the bootstrap node, which is the jump host and the DNS server.
// @module-tag sweep

import { describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bootstrap, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { jumpThrough, onlyTo, operatorFirewall } from '../../support/dcos-lab/jump-host.js';

const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'];
const [old, newMember] = ['172.31.31.133', '172.31.31.150'];

describe.skipIf(whyNoHosts() !== null)('DC/OS behind a jump host', () => {
  test.for([
    { version: '1.9.10', profile: 'coreos', security: 'permissive' },
    { version: '2.1.2', profile: 'centos7', security: 'strict' },
  ] as const)('$version, $security: status, and a replacement', async (cluster, { onTestFinished }) => {
    const lab = await dcosLab({ ...cluster, masters, spares: [newMember], privateAgents: ['172.31.20.11'] });
    onTestFinished(() => lab.end());
    jumpThrough(lab, bootstrap);
    await operatorFirewall(lab, `ip daddr ${bootstrap} udp dport 53 accept`, ...onlyTo(bootstrap));

    const status = await lab.cli('status');
    expect(status.status, status.out + status.err).toBe(0);
    expect(status.out).toMatch(/serving +elected, recovered/);
    expect(status.out).toContain('Registered agents: 1 of 1.');

    const report = await lab.change('--replace', `${old}=${newMember}`);
    // Some checks accept that they can't read a value. Through a tunnel they can.
    expect(JSON.stringify(report)).not.toMatch(/can't be read|no connection within/);
    expect(report.tasks.filter(({ kind }) => kind === 'agents').map(({ result }) => result)).toContain(
      'done',
    );
  });
});
