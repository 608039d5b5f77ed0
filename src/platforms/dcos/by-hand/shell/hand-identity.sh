# For a cluster without a certificate authority. Its masters share an id, and up to 1.12 a secret, through
# ZooKeeper.

. ./hand-basics.sh

# same_value OTHER ZNODE FILE
same_value() (
  value=$(sudo grep . "$3") || refuse "$3 is missing" || return
  case $(ask_exhibitor "$1" "explorer/node-data?key=$2") in
    *"$value"*) ;;
    *) refuse "$1 does not confirm $3" ;;
  esac
)

# Both take the address of another master.
same_id() { retry same_value "$1" /cluster-id /var/lib/dcos/cluster-id; }
same_secret() { retry same_value "$1" /dcos/auth-token-secret /var/lib/dcos/dcos-oauth/auth-token-secret; }
