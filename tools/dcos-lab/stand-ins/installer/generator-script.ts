// Stand-in for `dcos_generate_config.sh` (`gen/build_deploy/bash/dcos_generate_config.sh.in`).
//
// Differs from DC/OS: it contains no image, and runs a program instead of a container. Docker only answers whether it runs. A signal
// takes effect when that program has ended. It finds the running bootstrap CA by genconf/ca/pid, not by its name.

import { createHash } from 'node:crypto';
import { quote } from '../../../../src/remote/quote.js';
import { dcosVersion } from '../../../../src/platforms/dcos/versions.js';
import type { LabOrder } from './lab-order.js';

/** A commit id for each version: any 40 hex digits. */
export function imageCommit(version: string, variant: LabOrder['variant']): string {
  return createHash('sha1').update(`commit ${version} ${variant}`).digest('hex');
}

/** For the names of the bootstrap tarball. */
export function bootstrapId(version: string, variant: LabOrder['variant']): string {
  return createHash('sha1').update(`bootstrap ${version} ${variant}`).digest('hex');
}

/**
 * Runs in the folder with `genconf/`. It checks the version of Docker like the original, and runs \`generate.mjs\`
 * instead of a container.
 */
export function generatorScript(order: Pick<LabOrder, 'version' | 'variant'>): string {
  const { version, variant } = order;
  const facts = dcosVersion(version);
  const tag = `${imageCommit(version, variant).slice(0, 18)}-${bootstrapId(version, variant).slice(0, 18)}`;
  const isFrom19 = version.startsWith('1.9.');
  return `#!/bin/bash
# variant: ${variant === 'enterprise' ? 'ee' : ''}
# Stand-in for DC/OS' dcos_generate_config of ${version}, ${variant}: its arguments, messages, exit codes and traps.
set -o errexit -o nounset -o pipefail

docker version >/dev/null 2>&1 || { echo >&2 "docker should be installed and running. Aborting."; exit 1; }

genconf_tar=${quote(`dcos-genconf.${tag}.tar`)}
image=${quote(`mesosphere/dcos-genconf:${tag}`)}
# Docker's store of images, of which the stand-in needs no more than whether this one is in it.
loaded=/var/lib/dcos-genconf/${tag}
${isFrom19 ? '' : forgetBrokenTar}
if [ ! -f "$genconf_tar" ]; then
    echo Extracting image from this script and loading into docker daemon, this step can take a few minutes${isFrom19 ? '' : ' >&2'}
    : > "$genconf_tar"
    echo "$genconf_tar"
    mkdir -p "$(dirname "$loaded")"
    : > "$loaded"
    echo "Loaded image: $image"${isFrom19 ? '' : ' >&2'}
fi

if [ ! -d genconf/state ]; then
    mkdir -p genconf/state
fi
${facts?.bootstrapCa === true ? killBootstrapAuthority : ''}
container=${isFrom19 ? '$genconf_tar' : '${DCOS_INSTALLER_CONTAINER_NAME:-$genconf_tar}'}

refuse_to_run() {
    echo "docker: $1" >&2
    echo "See 'docker run --help'." >&2
    exit 125
}

# The volume's option is not quoted: a blank in the folder's name makes two words of it.
set_words() { words=$#; }
# shellcheck disable=SC2046
set_words $(pwd)
[ "$words" -eq 1 ] || refuse_to_run "invalid reference format."
if [ ! -e "$loaded" ]; then
    echo "Unable to find image '$image' locally" >&2
    refuse_to_run "Error response from daemon: pull access denied for mesosphere/dcos-genconf."
fi
exec 9>"/run/lock/$container.lock"
flock -n 9 || refuse_to_run "Error response from daemon: Conflict. The container name \\"/$container\\" is already in use."
${facts?.publishesPort === true ? portCheck : ''}
run_container() {
    /usr/bin/node /usr/lib/dcos-lab/generate.mjs ${quote(version, variant)} "$@"
}

if [ "\${DCOS_INSTALLER_DAEMONIZE:-false}" == "true" ]; then
    run_container "$@" </dev/null >/dev/null 2>&1 &
    echo "$container" | sha256sum | cut -d ' ' -f 1
    exit 0
fi
# A signal is acted upon when the container has ended, as it is beside docker run.
trap 'exit 1' HUP INT TERM
run_container "$@"
# The name of the container is free again.
exec 9>&-
${facts?.bootstrapCa === true ? startBootstrapAuthority : ''}`;
}

/** In 2.x, at every call. If the container then fails, no CA runs. */
const killBootstrapAuthority = `[ ! -s genconf/ca/pid ] || kill "$(cat genconf/ca/pid)" 2>/dev/null || true
`;

/** In 2.x, also after `--version`. The CA stays in the control group of whoever ran the generator. */
const startBootstrapAuthority = `if [ -d genconf/ca ]; then
    [ -s genconf/ca/psk ] || echo "WARNING: the bootstrap CA has no preshared key"
    echo "The bootstrap CA starts in the background"
    /usr/bin/node /usr/lib/dcos-lab/bootstrap-ca.mjs </dev/null >/dev/null 2>&1 &
    echo "$!" >genconf/ca/pid
    echo
fi
`;

/** From 1.10 on. 1.9 fails if the image was pruned and its tar file exists. */
const forgetBrokenTar = `
if [ -f "$genconf_tar" ] && [ ! -e "$loaded" ]; then
    rm -f "$genconf_tar"
fi
`;

const portCheck = `port=\${PORT:-9000}
if [ -n "$(/usr/bin/ss -Hltn "sport = :$port")" ]; then
    refuse_to_run "Error response from daemon: Bind for 0.0.0.0:$port failed: port is already allocated."
fi
`;
