// The files of shell functions that several scripts for DC/OS share. Each file names at its top the
// libraries that must come before it in a script.

import { shellFile, type ShellPart } from '../../remote/shell-file.js';
import { serverLibrary } from '../../servers/host/shell-libraries.js';
import { exhibitorArtifacts } from './enterprise-places.js';

const master = shellFile(new URL('./shell/lib/master.sh', import.meta.url));
const exhibitorRequest = shellFile(new URL('./shell/lib/exhibitor-request.sh', import.meta.url), [
  'certificates',
]);
const earlyStart = shellFile(new URL('./shell/lib/early-start.sh', import.meta.url));
const gateMark = shellFile(new URL('./shell/lib/gate-mark.sh', import.meta.url));
const startUnits = shellFile(new URL('./shell/lib/start-units.sh', import.meta.url));
const stopUnits = shellFile(new URL('./shell/lib/stop-units.sh', import.meta.url));
const ipDetect = shellFile(new URL('./shell/lib/ip-detect.sh', import.meta.url));
const resolvers = shellFile(new URL('./shell/lib/resolvers.sh', import.meta.url));
const docker = shellFile(new URL('./shell/lib/docker.sh', import.meta.url));
const nodeChecks = shellFile(new URL('./shell/lib/node-checks.sh', import.meta.url));
const httpStatus = shellFile(new URL('./shell/lib/http-status.sh', import.meta.url));
const servedScripts = shellFile(new URL('./shell/lib/served-scripts.sh', import.meta.url));
const cockroach = shellFile(new URL('./shell/lib/cockroach.sh', import.meta.url));
const agentEntry = shellFile(new URL('./shell/lib/agent-entry.sh', import.meta.url));

/** The start of a script for a master: {@link serverLibrary}, and functions that read the master's state. */
export const masterLibrary: ShellPart = [serverLibrary, master({})];

/** `request_exhibitor`. */
export const exhibitorRequestLibrary: ShellPart = exhibitorRequest({ certificates: exhibitorArtifacts });

/** `start_all`, `await_zookeeper` and more. Needs {@link masterLibrary} before it. */
export const startLibrary: ShellPart = [exhibitorRequestLibrary, earlyStart({}), startUnits({})];

/** `has_valid_mark`. */
export const gateMarkLibrary: ShellPart = gateMark({});
/** `stop_all` and more. Needs {@link masterLibrary} before it. */
export const stopLibrary: ShellPart = stopUnits({});

/** `detect_address`. */
export const ipDetectLibrary: ShellPart = ipDetect({});

/** What `detect_address` prints when only an installed DC/OS can run `ip-detect`. */
export const detectedLater = 'DC/OS itself runs it';

/** The variable `cluster_resolvers`. */
export const resolversLibrary: ShellPart = resolvers({});

/** `report_docker`. Needs `outputLibrary` before it. */
export const dockerLibrary: ShellPart = docker({});

/** `run_node_checks`. Needs `outputLibrary` before it. */
export const nodeChecksLibrary: ShellPart = nodeChecks({});

/** `report_http_status`. Needs `outputLibrary` before it. */
export const httpStatusLibrary: ShellPart = httpStatus({});

/** `script_installs` and `count_earlier_scripts`. */
export const servedScriptsLibrary: ShellPart = servedScripts({});

/** The variable `cockroach_access`. */
export const cockroachLibrary: ShellPart = cockroach({});

/** `active_entries`. */
export const agentEntryLibrary: ShellPart = agentEntry({});
