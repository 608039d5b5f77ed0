// The one script that updates an agent. Runs send it over SSH, and `succession agents --export` writes it to a file.

import { stateRoot } from '../../../remote/detached-scripts.js';
import { quote } from '../../../remote/quote.js';
import { outputFunctions } from '../../hosts/shell-report.js';
import type { DcosCluster } from '../cluster-file.js';
import { checksScript } from '../services/node-checks.js';
import { clusterVersion } from '../versions.js';
import { type AgentTarget, clockErrorMs, dockerScript } from './agent-host.js';
import { clusterIdFile } from './inventory.js';

/** Limit of `dcos_node_upgrade.sh`, which downloads packages. */
const upgradeSeconds = 1200;
/** Time for an updated agent to become healthy. Mesos removes an agent after 5 minutes without an answer. */
export const settleMs = 600_000;
/** Limit of the whole script, with the download. */
export const agentScriptMs: number = (upgradeSeconds + 400) * 1000 + settleMs;
/** The script prints a line every 5 s while it waits. The node checks can take 90 s. */
export const agentSilenceMs = 120_000;

/** One name for all runs and programs, so that each finds the upgrade of another. */
const unit = 'succession-agent-upgrade';
/** Exit status of the unit's script when the download fails. */
const downloadFailed = 21;

/**
 * Defines `look`, which prints the state of the host. It sets `fault`, which is empty if the agent is done. The node checks run
 * last, if all else is right. Under strict security they replace the request to Mesos, which needs a token.
 */
function lookFunction(cluster: DcosCluster, target: AgentTarget): string {
  const { checkTool } = clusterVersion(cluster);
  const isStrict = cluster.dcos.security === 'strict';
  const mesos = `text=$(curl -s -m 10 "http://$(/opt/mesosphere/bin/detect_ip):5051/metrics/snapshot")
  case $text in *'/registered":1'*) ;; *) fault='its Mesos agent is not registered' ;; esac
  case $text in *'/uptime_secs":'*) text=\${text##*/uptime_secs\\":}; text=\${text%%[!0-9]*} ;; *) text= ;; esac
  [ "\${text:-0}" -le $(($(date +%s) - active + ${clockErrorMs / 1000})) ] || fault='its Mesos agent has not restarted'`;
  return `${outputFunctions}no_proxy='*'; export no_proxy
wanted=${quote(target.package)}
look() {
  ${dockerScript}
  docker=$text fault=$text
  link=$(readlink /var/lib/mesos/slave/meta/slaves/latest 2>/dev/null); link=\${link%/}; id=\${link##*/}
  say agentId "$id"
  masters= line=
  while read -r line || [ -n "$line" ]; do masters=$masters$line line=; done 2>/dev/null </opt/mesosphere/etc/master_list
  say masters "$masters"
  link=$(readlink /opt/mesosphere/active/dcos-config 2>/dev/null); link=\${link%/}; package=\${link##*/}
  say package "$package"
  [ "$package" = "$wanted" ] || { fault="its configuration is \${package:-none}"; return; }
  for master in ${quote(...target.masters)}; do
    case $masters in *\\""$master"\\"*) ;; *) fault="its master_list lacks $master" ;; esac
  done
  active=$(stat -c %Y /opt/mesosphere/active/dcos-config 2>/dev/null) || active=0
  ${isStrict ? '' : mesos}
  checked=0 text=
  if ${isStrict ? 'true' : '[ -z "$fault" ]'}; then
    ${checksScript(checkTool)}  fi
  case $text in *'"error":'*) checked=2 ;; esac
  [ "$checked" -le ${checkTool === '3dt' ? 0 : 1} ] || fault='its node checks fail'
  say activeSeconds "$(($(date +%s) - active))"
}
[ -e /etc/mesosphere/roles/slave ] || [ -e /etc/mesosphere/roles/slave_public ] ||
  fail role '/etc/mesosphere/roles has no role of an agent'
# An old address can belong to another cluster by now. A missing id proves nothing.
ours=${quote(target.clusterId ?? '')} theirs=
read -r theirs 2>/dev/null <${clusterIdFile}
[ -z "$ours" ] || [ -z "$theirs" ] || [ "$theirs" = "$ours" ] ||
  fail cluster "it belongs to the cluster $theirs, but the masters have the id $ours"
`;
}

/** Prints the state of an agent. Read-only. */
export function agentLookScript(cluster: DcosCluster, target: AgentTarget): string {
  return `${lookFunction(cluster, target)}look\n`;
}

/**
 * The script of the unit. It holds a lock on its folder until it ends, so that waiting for it takes no polling.
 *
 * `dcos_node_upgrade.sh` gets no role: some versions would never end. Its own checks are skipped if possible. One library of
 * DC/OS can break docker, so it is removed first (upgrade notes of DC/OS 1.11). The activation restores it.
 */
function unitScript(cluster: DcosCluster, { upgradeUrl }: AgentTarget): string {
  return `cd ${stateRoot}/${unit} && exec 9<. && flock 9 && : >begun || exit 0
(
  umask 022
  curl -fsS --retry 3 -m 300 -o dcos_node_upgrade.sh ${quote(upgradeUrl)} || exit ${downloadFailed}
  library=/opt/mesosphere/lib/libltdl.so.7
  if [ -e "$library" ] && ! LD_LIBRARY_PATH=/opt/mesosphere/lib docker ps >/dev/null 2>&1; then rm -f "$library"; fi
  exec timeout -k 30 ${upgradeSeconds} bash dcos_node_upgrade.sh${clusterVersion(cluster).skipsChecks ? ' --skip-checks' : ''}
) >output 2>&1 </dev/null 9<&-
status=$?
sync
echo "$status" >status
`;
}

/**
 * Looks, starts or finds the unit, waits for its end, looks until the agent is healthy, and removes the unit's files. Exit status
 * 0: the agent is done. Safe to repeat, also at the same time. The unit survives a lost connection.
 *
 * `runDetached` does a part of this, but needs a shell for each part and polls. The variable `before` can hold a line that
 * the host prints at each end, and keeps until another try upgrades it. The host can't know when the result is in the journal,
 * and after a crash the next process must still compare the agent's tasks.
 */
export function agentScript(cluster: DcosCluster, target: AgentTarget): string {
  return `${lookFunction(cluster, target)}unit=${unit} folder=${stateRoot}/${unit} before=\${before-}
start() {
  rm -f "$folder/begun" "$folder/status"
  printf %s ${quote(unitScript(cluster, target))} >"$folder/run" || end host "can't write to $folder"
  systemctl reset-failed "$unit.service" >/dev/null 2>&1
  text=$(systemd-run --unit="$unit" /bin/sh "$folder/run" 2>&1 8<&-) || end host "systemd-run: $text"
  say progress 'the upgrade has started'
}
# Sets status. Empty: the unit was cut off, for example by a reboot.
await() {
  ticks=0
  until [ -e "$folder/begun" ] || [ "$ticks" -ge 300 ]; do sleep 0.1; ticks=$((ticks + 1)); done
  until flock -w 5 "$folder" true; do say progress "$(tail -n 1 "$folder/output" | tail -c 200)"; done
  status=; read -r status 2>/dev/null <"$folder/status"
  systemctl stop "$unit.service" >/dev/null 2>&1
}
# Prints first: after a lost connection the script ends here, and the next one finds the result.
end() {
  while read -r line; do printf '%s\\n' "$line"; done 2>/dev/null <"$folder.before"
  [ -z "$1" ] || { say failed "$1"; say detail "$2"; }
  rm -rf "$folder"
  [ -z "$1" ] || exit 20
  say did "$2"; exit 0
}
main() {
  umask 077
  [ -d ${stateRoot} ] || mkdir -p ${stateRoot} || fail host "can't create ${stateRoot}"
  exec 8<${stateRoot}
  until flock -w 5 8; do
    [ $? -eq 1 ] || fail host 'flock fails'
    say progress 'another script works on this agent'
  done
  found=
  if [ -d "$folder" ]; then await; read -r found 2>/dev/null <"$folder/package"; fi
  look
  # A unit for another configuration, or one whose result was undone, says nothing.
  if [ "$found" != "$wanted" ] || { [ "$status" = 0 ] && [ "$package" != "$wanted" ]; }; then
    [ ! -d "$folder" ] || rm -rf "$folder"
    [ -n "$fault" ] || end '' 'nothing'
    [ -z "$docker" ] || end docker "$docker"
    # The first field names the try. Its oldest state counts.
    line=; read -r line 2>/dev/null <"$folder.before"
    [ -n "$before" ] && [ "\${line%%,*}" = "before=\${before%%,*}" ] ||
      { say before "$before"; say idBefore "$id"; } >"$folder.before" || end host "can't write to $folder.before"
    mkdir "$folder" && echo "$wanted" >"$folder/package" || end host "can't write to $folder"
    start; await
  fi
  # dcos_node_upgrade.sh can be repeated.
  [ -n "$status" ] || { start; await; }
  case $status in
    0) ;;
    '') end cut-off "$unit ended twice without a status" ;;
    ${downloadFailed}) end download "$(tail -c 500 "$folder/output")" ;;
    *) end upgrade "status $status: $(tail -c 500 "$folder/output")" ;;
  esac
  # The end of the unit proves nothing: on 1.9.10 it only starts the services.
  look
  [ -z "$fault" ] || limit=$(($(date +%s) + ${settleMs / 1000}))
  while [ -n "$fault" ]; do
    [ "$(date +%s)" -lt "$limit" ] || end unhealthy "$fault"
    say progress "$fault"; sleep 2; look
  done
  end '' upgrade
}
main </dev/null
`;
}
