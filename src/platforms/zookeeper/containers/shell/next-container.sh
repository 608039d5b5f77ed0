# Finds the server list and the id that the image of a container writes from its variables. Read-only.

. ../../../../servers/member/shell/host.sh

: "${container_unit?}" # The systemd unit that starts the server. Empty: none.

# Prints the variables that the unit gives to its next container, by --env-file and then by -e. systemctl prints a
# command without its quotes, so the entries of a server list are words of their own.
unit_variables() {
  unit_words=$(systemctl show -p ExecStart "$container_unit" | sed 's/ --env-file[= ]/ file:/g; s/ --env=/ /g' | tr ' ' '\n')
  printf '%s\n' "$unit_words" | sed -n 's|^file:/|/|p' | while IFS= read -r file; do tr -d '\r' <"$file"; echo; done
  printf '%s\n' "$unit_words" | awk '
    variable != "" && /^[^-].*:[0-9]+:[0-9]/ && !/^[A-Z_]+=/ { variable = variable " " $0; next }
    { if (variable != "" && variable !~ /[$%"\047]/) print variable; variable = /^ZOO[A-Z_]*=/ ? $0 : "" }'
}

# variable NAME: the last value counts.
variable() {
  printf '%s\n' "$variables" | sed -n "s/^$1=//p" | tail -n 1
}

# Sets these variables. Status 1: the server runs in no container, or it is not known what its image writes.
#   image_style             official, bitnami or confluent
#   list_name, next_list    the variable with the server list, and its value
#   id_name, next_id        the same for the id. The value is empty if the variable is not set
#   writes_list             each-start, new-container, or never if a mount has zoo.cfg
read_next_container() {
  [ -n "$container_name" ] || return 1
  variables=$("$container_program" container inspect -f '{{range .Config.Env}}{{printf "%q\n" .}}{{end}}' "$container_name" 2>&1) ||
    # A container can be absent. And with a unit and a mounted zoo.cfg, our account needs no access to the engine.
    case $container_is_recreated:$copy:$variables in
      *'o such container'* | *'o such object'* | yes::*) variables= ;;
      *) fail "$container_program inspect" "$variables" ;;
    esac
  variables=$({
    printf '%s\n' "$variables" | sed 's/^"//; s/"$//; s/\\[nt]/ /g'
    [ -z "$container_unit" ] || unit_variables
  } 2>/dev/null </dev/null)
  [ -n "$variables" ] || return 1
  case $path_in_container:$variables in
    *ZOO_SERVERS_FILE=*) return 1 ;;
    /opt/bitnami/*) image_style=bitnami list_name=ZOO_SERVERS id_name=ZOO_SERVER_ID ;;
    /conf/zoo.cfg:*ZOO_*) image_style=official list_name=ZOO_SERVERS id_name=ZOO_MY_ID ;;
    /etc/kafka/*:*ZOOKEEPER_SERVER*) image_style=confluent list_name=ZOOKEEPER_SERVERS id_name=ZOOKEEPER_SERVER_ID ;;
    *) return 1 ;;
  esac
  next_list=$(variable "$list_name")
  # shellcheck disable=SC2034 # The callers use it.
  next_id=$(variable "$id_name")
  if [ "$image_style" = confluent ]; then writes_list=each-start
  elif [ -z "$copy" ] && ! is_unnamed "$configuration"; then writes_list=never
  elif [ "$container_is_recreated" = yes ]; then writes_list=each-start
  else writes_list=new-container
  fi
  # A unit can pass the list in a way that only its start shows, such as by a script.
  [ -n "$next_list" ] || [ "$container_is_recreated:$writes_list" != yes:each-start ]
}

# is_unnamed PATH: whether this path of the host is in a volume without a name.
is_unnamed() {
  printf '%s\n' "$1" | grep -qE '/volumes/[0-9a-f]{64}/'
}

# Prints the server lines that the image writes. Bitnami's and Confluent's number the entries, unless they end with ::ID.
next_server_lines() {
  if [ "$image_style" = official ]; then
    printf '%s\n' "$next_list $(variable ZOO_CFG_EXTRA)" | tr ' ' '\n' | grep -E '^(server\.|dynamicConfigFile=)'
  else
    printf '%s\n' "$next_list" | tr ';,' '  ' | awk '{
      for (i = 1; i <= NF; i++)
        if (match($i, /::[0-9]+$/)) print "server." substr($i, RSTART + 2) "=" substr($i, 1, RSTART - 1)
        else print "server." i "=" $i
    }'
  fi
}

# Reads a zoo.cfg, and prints its server list in a form for comparisons. A single server is the same as none.
comparable_list() {
  tr -d ' \t\r\134' | grep -E '^(server\.[0-9]+|dynamicConfigFile)=' | sed 's/;.*//; s/:participant$//' | sort -u |
    awk '{ list = list $0 " " } END { if (NR > 1 || list ~ /^dynamic/) print list }'
}

# Whether the image writes the server list of the zoo.cfg on the standard input. A server can always listen at 0.0.0.0.
next_list_fits() {
  read_id
  own_key="server[.]${id%%[!0-9]*}"
  written=$(next_server_lines | comparable_list)
  present=$(comparable_list)
  [ "$written" = "$present" ] ||
    [ "$written" = "$(printf '%s\n' "$present" | sed "s/\($own_key\)=[^:]*/\1=0.0.0.0/")" ]
}
