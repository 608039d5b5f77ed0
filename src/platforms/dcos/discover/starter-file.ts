import type { Address } from '../../../model/ensemble.js';
import type { FoundCluster } from './genconf-folder.js';

/** What `init` found. */
export interface Starter extends FoundCluster {
  /** The folder on the bootstrap node that holds `genconf/`. */
  readonly directory: string;
  /** Null: no master answered. */
  readonly version: string | null;
  /** Null: the operator's own `ssh_config` decides. */
  readonly ssh: {
    readonly configFile: string | null;
    readonly user: string | null;
    readonly sudo: string;
    readonly sudoPasswordFile?: string | undefined;
  };
}

/** The settings that the operator must still fill in, with reasons. */
export function openPlaces({ version, variant, bootstrap, generator }: Starter): readonly string[] {
  const places: readonly (readonly [isOpen: boolean, text: string])[] = [
    [version === null, 'dcos.version: no master answered'],
    [variant === null, 'dcos.variant: there is no generator beside genconf/'],
    [bootstrap === null, 'bootstrap.address: bootstrap_url has no IP address'],
    [
      generator === null,
      'bootstrap.generator: there must be exactly one dcos_generate_config*.sh beside genconf/',
    ],
  ];
  return places.filter(([isOpen]) => isOpen).map(([, text]) => text);
}

/** The cluster file, with comments for every setting. It is valid if {@link openPlaces} is empty. */
export function starterFile(starter: Starter): string {
  const { name, version, variant, security, bootstrap, directory, generator, masters, agents, ssh } = starter;
  return `# A DC/OS cluster for Succession. \`succession init\` wrote this file from genconf/config.yaml. Edit it as you need.
schema: succession.cluster/1
name: ${JSON.stringify(nameOf(name))}
platform: dcos

dcos:
  # Installed version with its patch number, in quotes: the key \`version\` of /opt/mesosphere/etc/dcos-version.json.
  version: ${version === null ? '# "1.9.10"' : JSON.stringify(version)}
  # open or enterprise
  variant: ${variant ?? '# open'}
  # disabled; with the enterprise variant also permissive or strict
  security: ${variant === 'open' ? 'disabled' : security}

bootstrap:
  address: ${bootstrap ?? '# 10.0.0.9, the host with genconf/'}
  # The folder with genconf/ and the generator.
  directory: ${JSON.stringify(directory)}
  generator: ${generator ?? '# dcos_generate_config.sh'}

# The present masters.
masters:
${list(masters, '  ')}

# Each agent that Mesos knows gets the new list of masters. Mesos forgets agents that are down: list those here.
agents:
  private:${agents.private.length === 0 ? ' []' : `\n${list(agents.private, '    ')}`}
  public:${agents.public.length === 0 ? ' []' : `\n${list(agents.public, '    ')}`}

# The ssh program of this machine connects to the hosts, with its agent, known_hosts and ProxyJump.
ssh:
${optional('configFile', ssh.configFile, '/home/me/.ssh/config')}
${optional('user', ssh.user, 'centos')}
${optional('port', starter.sshPort === null ? null : String(starter.sshPort), '22')}
  # none (the user is root), passwordless, or password (add sudoPasswordFile: a file that only you can read)
  sudo: ${ssh.sudo}${ssh.sudoPasswordFile === undefined ? '' : `\n  sudoPasswordFile: ${JSON.stringify(ssh.sudoPasswordFile)}`}

# A file with the exhibitor_admin_password of config.yaml, if there is one. Only you can read it.
${commented(!starter.exhibitorPassword, 'exhibitor:\n  passwordFile: /root/exhibitor-password')}
${enterprisePart(starter)}
# Names of the masters in DC/OS' or your own DNS. At its end the run waits until they resolve to the new masters. A name
# under "names" must resolve to all masters, a name under "partial" to some of them. The hook can change the names. It gets
# SUCCESSION_DNS_NAMES, SUCCESSION_MASTERS and SUCCESSION_LEFT.
# dns:
#   names: [masters.example.com]
#   partial: [zookeeper.example.com]
#   server: 10.0.0.53
#   hook: ./change-dns.sh

# Agents are updated at the same time, after a first one alone.
# agentsRollout:
#   concurrency: 64
#   canary: 1
#   failureBudget: 1%
#   perZone: { attribute: rack, concurrency: 25% }
#   taskLoss: 0.1

# Wait after each changed master, in ms. The default is none; 15 minutes are cautious. "succession approve" ends a wait.
# settleMs: 900000

# How long the run watches the cluster at its end, in ms.
# soakMs: 3600000
`;
}

function enterprisePart({ variant, security, superuser, customAuthority }: Starter): string {
  if (variant !== 'enterprise') return '';
  const user = `superuser:\n  uid: ${JSON.stringify(superuser ?? 'bootstrapuser')}\n  passwordFile: /root/superuser-password`;
  return `
# Strict security requires a user with access to Mesos, and a file with its password. Only you can read the file.
${commented(security !== 'strict', user)}

# The private key of your certificate authority${customAuthority ? '' : ', if config.yaml names one'}. By default the run copies it from a master.
# customCaKeyFile: /root/custom_ca.key
`;
}

function commented(isComment: boolean, text: string): string {
  return isComment ? text.replaceAll(/^/gm, '# ') : text;
}

function list(addresses: readonly Address[], indent: string): string {
  return addresses.map((address) => `${indent}- ${address}`).join('\n');
}

function optional(key: string, value: string | null, example: string): string {
  return value === null ? `  # ${key}: ${example}` : `  ${key}: ${value}`;
}

/** A cluster's name can have any characters; a cluster file allows few. */
function nameOf(name: string | null): string {
  const word = (name ?? '').replaceAll(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '');
  return word === '' ? 'dcos' : word;
}
