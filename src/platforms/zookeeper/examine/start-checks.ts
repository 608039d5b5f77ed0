// Checks whether a server of a plain ensemble can be stopped and started again, apart from its files. Pure.

import { memberFinding, type MemberFinding, unchecked } from '../../../engine/contract/member-checks.js';
import { isLoopback } from '../../../model/address.js';
import { isSettingOn, restartRemedy } from '../../../servers/member/read-server.js';
import { isWildcard } from '../../../servers/member/zoo-cfg/named-list.js';
import { wildcardRemedy } from '../containers/container-checks.js';
import type { PlainMember, PlainStart } from './plain-member.js';

export function startFindings(member: PlainMember): readonly MemberFinding[] {
  return [
    ...programFindings(member),
    ...addressFindings(member, isSettingOn(member, 'quorumListenOnAllIPs')),
    ...rightFindings(member),
    ...member.start.hiddenFile.map((path) =>
      unchecked(
        'options-fail',
        member.address,
        `${member.start.user} can't read ${path}, so the options of its next start are not known`,
        'set ssh.sudo in the cluster file',
      ),
    ),
  ];
}

/**
 * A missing Java is a defect only if something still names it. Otherwise the operator can have installed another
 * one, and a restart is how it takes effect.
 */
function programFindings({ address, view, start, next }: PlainMember): readonly MemberFinding[] {
  const { unit } = view;
  if (unit !== null && !['', 'loaded'].includes(start.unitState)) {
    const seen = `systemd can't start ${unit}: its state is ${start.unitState}`;
    return [
      memberFinding(
        'program-missing',
        address,
        seen,
        `restore or unmask ${unit}, then run systemctl daemon-reload`,
      ),
    ];
  }
  // `optionFindings` reports the jar of an agent.
  const gone = start.gone.filter(({ path }) => !next.missing.some((file) => file.startsWith(path)));
  const paths = gone.map(({ path, namedIn }) => {
    const isInCommand = view.commands.start.replaceAll(/['":\s]|$/g, '/').includes(`${path}/`);
    return { path, namedIn: isInCommand ? 'the command that started it' : namedIn };
  });
  const needed = paths.find(({ namedIn }) => namedIn !== '');
  if (needed !== undefined) {
    const seen = `${needed.path} no longer exists, but ${needed.namedIn} names it`;
    const remedy = `install ${needed.path} again, or make it a link to its successor`;
    return [memberFinding('program-missing', address, seen, remedy)];
  }
  return paths.slice(0, 1).map(({ path }) => {
    const seen = `it runs from ${path}, which no longer exists. Its next start uses other files`;
    return memberFinding(
      'program-changed',
      address,
      seen,
      restartRemedy(address, 'find out whether they work'),
    );
  });
}

/** A server opens its election port and its quorum port at the address that its own name has on its own host. */
export function addressFindings(
  { view: { address, dial, configurationPath, container }, start, ownName }: PlainStart,
  listensEverywhere: boolean,
): readonly MemberFinding[] {
  const { ownAddress, localAddress } = start;
  if (ownAddress === undefined || listensEverywhere || isWildcard(ownName) || isLoopback(dial)) return [];
  const defect = (seen: string): readonly MemberFinding[] => {
    const remedy = `correct the line for ${ownName} in /etc/hosts or DNS, or set quorumListenOnAllIPs=true in ${configurationPath}`;
    return [memberFinding('own-address', address, seen, remedy)];
  };
  if (ownAddress === '') return defect(`it can't resolve its own name ${ownName}`);
  if (isLoopback(ownAddress))
    return defect(`it resolves its own name ${ownName} to ${ownAddress}, where no other member reaches it`);
  if (localAddress.length === 0 || localAddress.includes(ownAddress)) return [];
  const seen = `its server line has the address ${ownAddress}`;
  return container === null
    ? defect(`${seen}, which is none of this host`)
    : [memberFinding('own-address', address, `${seen}, which its container does not have`, wildcardRemedy)];
}

/** Whether our account may stop and start the server. */
export function rightFindings({ view, start }: PlainStart): readonly MemberFinding[] {
  const { address } = view;
  const { user, denied, right } = start;
  if (denied.length > 0) {
    const seen = `${user} can't run '${denied.join("', '")}' without a password`;
    return [
      memberFinding(
        'no-right',
        address,
        seen,
        'allow it in sudoers with NOPASSWD, or set ssh.sudo in the cluster file',
      ),
    ];
  }
  const unit = view.unit ?? '';
  const withSudo = `set ssh.sudo in the cluster file. If ${user} may run only systemctl with sudo, add this to the cluster file instead: ${sudoCommands(unit)}`;
  switch (right) {
    case undefined:
      return [];
    case 'no-signal':
      return [
        memberFinding(
          'no-right',
          address,
          `${user} may not stop the process of the server`,
          'set ssh.user or ssh.sudo in the cluster file',
        ),
      ];
    case 'no-systemctl':
      return [memberFinding('no-right', address, `${user} may not stop ${unit} without sudo`, withSudo)];
    case 'unknown':
      return [
        unchecked(
          'no-right',
          address,
          `polkit lets ${user} stop ${unit} only if a rule names this unit`,
          `without such a rule, ${withSudo}`,
        ),
      ];
  }
}

/** The key `commands` as one line of YAML. */
function sudoCommands(unit: string): string {
  const changing = ['start', 'stop', 'enable', 'disable'].map(
    (verb) => `${verb}: sudo systemctl ${verb} ${unit}`,
  );
  const running = `running: systemctl show -p MainPID ${unit} | cut -d= -f2`;
  return `commands: {${[...changing, running, `enabled: systemctl is-enabled --quiet ${unit}`].join(', ')}}`;
}
