# For a cluster without a certificate authority. Its masters share an id, and up to 1.12 a secret, through ZooKeeper.

. ./hand-basics.sh

same_value() (
  value=$(sudo grep . "/var/lib/dcos/$3") || no "/var/lib/dcos/$3 is missing" || return
  case $(exhibitor "$1" "explorer/node-data?key=$2") in *"$value"*) ;; *) no "$1 does not confirm /var/lib/dcos/$3" ;; esac
)

# Both take the address of another master.
same_id() { retry same_value "$1" /cluster-id cluster-id; }
same_secret() { retry same_value "$1" /dcos/auth-token-secret dcos-oauth/auth-token-secret; }
