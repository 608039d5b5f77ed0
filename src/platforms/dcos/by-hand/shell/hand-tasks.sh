# The checks of the manual runbook around a stage, and the update of an agent.

. ./hand-basics.sh
: "${NODE_CHECKS?}"   # The command for the health checks, in /opt/mesosphere/bin.
: "${AGENT_OPTIONS?}" # The arguments of dcos_node_upgrade.sh on an agent.

# A check that could not be executed leaves the status 0, and is listed under "error".
# shellcheck disable=SC2086 # Splits the command.
# shellcheck disable=SC2015 # Each of the failures has this message.
node_checks() (out=$(sudo /opt/mesosphere/bin/dcos-shell $NODE_CHECKS 2>&1) && ! echo "$out" | grep -q '"error" *:' || no "$NODE_CHECKS: $out")
healthy() { retry node_checks; }

# Both take addresses as `A|B`. They print no line of a file or of an app, which could have a secret.
not_in_files() { [ "$(sudo sh -c "grep -rIlwE -D skip --exclude=resolv.conf '$1' /etc /opt/mesosphere/etc/ >&2; echo \$?")" = 1 ]
  ended $? 'these files name an outgoing master, or were not read. Go on only if that is harmless'; }
not_in_apps() (
  at=$(me):8080; [ -z "${TOKEN:-}" ] || at=$(me)/service/marathon
  all=$(web "$at/v2/apps" && web "$at/v2/pods") && ! echo "$all" | grep -owE "$1"
  ended $? 'an app or pod names an outgoing master, or Marathon was not read. Go on only if that is harmless'
)

# The upgrade script can end while the former process still answers.
agent_process() { systemctl show -p MainPID dcos-mesos-slave dcos-mesos-slave-public | grep '=[1-9]'; }
# shellcheck disable=SC2015 # Each of the failures has this message.
registered() { p=$(agent_process) && [ "$p" != "$1" ] && metrics 5051 "$(me)" | grep -q ' slave/registered:1' || no 'the agent has not registered again'; }

# update_agent STAGE
update_agent() (
  on "$1" "$(me)" && fetch "$NEW" || return; before=$(agent_process)
  [ ! -e /etc/mesosphere/roles/master ] && sudo timeout 60 docker ps >/dev/null || no 'STOP: this is no agent, or docker ps fails' || return
  # shellcheck disable=SC2086 # Can be empty.
  sudo bash dcos_node_upgrade.sh $AGENT_OPTIONS; ended $? 'the upgrade script has failed' && retry registered "$before" && healthy
)
