# Only a pod with a new volume enters the server list, as an observer. Without a Ready pod, the first one begins an ensemble.
. "$(dirname "$0")/common.sh"
first_list=/data/zoo.cfg.dynamic
if [[ ! -f /data/myid || ! -f $zoo_cfg || ! -f $first_list ]]; then
  echo $id >/data/myid
  ((id > 1)) || own_line participant >$first_list
  # DNS remembers for some seconds that no pod was Ready.
  until ((id == 1 || SECONDS > 20)) || has_ready_pod; do sleep 1; done
  if has_ready_pod; then
    until answer=$(client reconfig -add "$(own_line observer)"); do ((SECONDS < 40)) || exit 1; done
    grep '^server\.' <<<"$answer" >$first_list
  fi
fi
[[ -f $first_list ]] || { echo 'This pod could not enter the server list.' >&2; exit 1; }

list=$first_list
[[ ! -f $zoo_cfg ]] || list=$(list_file)
mkdir -p /data/conf
printf '%s\n' tickTime=2000 initLimit=10 syncLimit=2 dataDir=/data admin.enableServer=false electionPortBindRetry=0 \
  standaloneEnabled=false reconfigEnabled=true skipACL=yes "4lw.commands.whitelist=$WHITELIST" "dynamicConfigFile=$list" >$zoo_cfg
exec "${java[@]}" org.apache.zookeeper.server.quorum.QuorumPeerMain $zoo_cfg
