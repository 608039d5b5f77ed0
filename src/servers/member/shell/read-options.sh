# Prints what decides the Java options of the next start of a running server. Read-only. `optionFilesSchema` in
# next-options.ts explains each key. It runs none of the files: they are the operator's, and can have effects.

# shellcheck disable=SC2154 # read-start.sh sets `unit_program`, and calls `read_process`.

. ./read-start.sh
. ./as-server.sh
: "${named_paths?}" # A list of the files and folders that the command of a start names.

# Reads paths, and prints once each of them that is a file of text. A file of supervisord must have the server's program.
only_files() {
  awk '!seen[$0]++' | head -n 60 | while IFS= read -r file; do
    [ -f "$file" ] || continue
    case $file in
      */java | */bin/sh | */bin/bash | */docker | */podman | */supervisorctl) ;;
      *supervisor*) [ -z "$supervised" ] || ! grep -qsE "^\[program:($supervised)\]" "$file" || printf '%s\n' "$file" ;;
      *) printf '%s\n' "$file" ;;
    esac
  done
}

# The variables with options that a start by hand takes from a login profile, as in describe-server.sh.
login_pattern='^[[:space:]]*(export[[:space:]]+)?([A-Z_]*JVMFLAGS|KAFKA_[A-Z0-9_]*OPTS|ZK_SERVER_HEAP)='

login_files() {
  home=$(getent passwd "$(stat -c %u "/proc/$pid")" | cut -d : -f 6)
  grep -lsE "$login_pattern" /etc/environment /etc/profile /etc/profile.d/*.sh "$home/.profile" "$home/.bash_profile" "$home/.bashrc"
}

# Prints the files that the service manager or the command of a start names.
manager_files() {
  eval "set -- $named_paths"
  for named do
    case $named in
      *supervisor*) printf '%s\n' "$named" "${named%/*}"/*.d/* ;;
      *) printf '%s\n' "$named" "$named/conf" "$named/run" ;;
    esac
  done
  [ "$stops_by" != signal ] || login_files
  if [ -z "$container_name" ] || [ -n "$unit" ]; then start_files; fi
}

# Prints the files that these include or run, and those of variables that a changed unit or `docker run` names.
included_files() {
  lines_of_files | sed -nE 's/(^|.*[[:space:];&])(\.|source) +"?(\/[^ ";]+).*/\3/p
    s/(^EnvironmentFile=-?|.*--env-file[= ])(\/[^ ]+).*/\2/p
    s/^(exec .* |exec |command ?= ?|ExecStart=)(\/[^ ";]+\.sh)( .*)?$/\2/p'
}

# Prints the operator's scripts that these files name, if they start a server. Others can have the options of another program.
called_scripts() {
  lines_of_files | grep -oE '/[A-Za-z0-9/._+-]+' | grep -vE '/(zkServer|zookeeper-server-start)[^/]*$' | only_files |
    while IFS= read -r script; do
      [ "$(head -c 2 "$script")" = '#!' ] || continue
      grep -lE 'QuorumPeerMain|(zkServer|zookeeper-server-start)[^ ]* +(start|[-/$"])' "$script"
    done
}

# Prints the scripts of the release. Debian's zkEnv.sh is a link to its file `environment`.
release_scripts() {
  case $process_words in *-Dzookeeper.log.file=* | *-Dkafka.logs.dir=* | */bin/../*) ;; *) return 0 ;; esac
  { class_path | sed -n 's|^\(/.*/bin\)/\.\./.*|\1|p' | head -n 1; echo /usr/share/zookeeper/bin; } | {
    IFS= read -r bin
    [ -L "$bin/zkEnv.sh" ] || printf '%s\n' "$bin/zkEnv.sh"
    printf '%s\n' "$bin/zkServer.sh" "$bin"/zookeeper-server-start* "$bin"/kafka-run-class*
  }
}

# Prints the files of the start, in about the order in which it reads them.
option_files() {
  first=$(manager_files | only_files)
  [ -n "$container_name" ] || first=$(printf '%s\n' "$first"; printf '%s\n' "$first" | called_scripts)
  {
    printf '%s\n' "$first"
    printf '%s\n' "$first" | included_files
    [ -n "$container_name" ] || release_scripts
  } | only_files
}

# Whether only systemd reads this file. A script that includes it, or a shell in `ExecStart`, has the last word.
is_only_for_systemd() {
  case $unit_facts in *"EnvironmentFile"*"=$1 "* | *EnvironmentFile*\**) ;; *) return 1 ;; esac
  environment_files | grep -qxF -e "$1" || return 1
  case $unit_program in
    */java) return 0 ;;
    */sh | */bash | */su | */runuser) return 1 ;;
  esac
  case ${1##*/} in java.env | *.sh | environment) return 1 ;; esac
  ! { printf '%s\n' "$unit_program"; settings_scripts; } | while IFS= read -r script; do
    grep -sIv '^[[:space:]]*#' "$script"
  done | grep -qF -e "$1"
}

without_comments() {
  grep -IvE '^[[:space:]]*([#;]|(export +)?CLIENT_JVMFLAGS=|Exec(Stop|Reload))' | sed 's/[[:space:]]#.*//'
}

# Reads paths, and prints the lines of these files that count for a start of the server.
lines_of_files() {
  while IFS= read -r file; do
    [ -r "$file" ] || continue
    if is_only_for_systemd "$file"; then
      environment_assignments <"$file" | grep -v '^CLIENT_JVMFLAGS='
    else
      case $file in
        *supervisor*) awk -v own="^\\\\[program:($supervised)\\\\]" '/^\[/ { isOwn = ($0 ~ own) } isOwn' "$file" | without_comments ;;
        /etc/environment | /etc/profile* | */.*profile | */.bashrc) grep -E "$login_pattern" "$file" | without_comments ;;
        *) without_comments <"$file" ;;
      esac
    fi
  done | head -c 100000
}

# Reads Java options, and prints the jar of each agent, and the settings file in its argument, if that does not exist.
missing_agent_files() {
  grep -oE -e "-javaagent:[^ \"']+" | grep -v '[$`%]' |
    sed -E 's/^-javaagent://; s/=(.*[:=])?(\/[^:=,]*\.(ya?ml|properties|json))$/\n\2/; s/=.*//' | sort -u | head -n 20 |
    while IFS= read -r path; do
      case $path in /*) [ -e "$path" ] ;; *) [ ! -d "/proc/$pid/cwd" ] || [ -e "/proc/$pid/cwd/$path" ] ;; esac || printf '%s\n' "$path"
    done
}

has_conditions() {
  printf '%s\n' "$changed_text" | grep -qE '^[[:space:]]*(if|case|\[)[[:space:]]'
}

# Prints the Java of the last JAVA_HOME in the changed files, if it does not exist.
say_missing_java() {
  next_home=$(printf '%s\n' "$changed_text" | sed -nE "s/^(.*[[:space:]\"=])?JAVA_HOME=[\"']?([^\"';]*).*/\\2/p" | tail -n 1 | tr -d '\r' | sed 's/[[:space:]]*$//')
  # The server has started with this value, so its script does not need it.
  ! printf '%s\n' "$process_variables" | grep -qxF "JAVA_HOME=$next_home" || return 0
  case $next_home in
    *[!A-Za-z0-9/._+-]*) ;;
    /*) has_conditions || [ -e "$next_home/bin/java" ] || say missingJava "$next_home/bin/java" ;;
  esac
}

# Whether the next start runs the same Java, with each option of the changed files.
keeps_java() {
  case $changed_text in *IgnoreUnrecognized*) return 1 ;; esac
  ! has_conditions || return 1
  {
    printf '%s\n' "$process_words" | sed -n '1 { /^\//p; }; /IgnoreUnrecognized/p'
    printf '%s\n' "$changed_text" | sed -nE 's/.*JAVA_HOME="?([^ ";]*).*/\1\/bin\/java/p; s/.*[= "](\/[^ "=]*\/java)([ "].*)?$/\1/p'
  } | while IFS= read -r program; do
    # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef.
    [ "$program" -ef "/proc/$pid/exe" ] || exit 1
  done
}

# Prints the first option -XX of the changed files that Java refuses. The last option never exists, so Java ends while it
# reads them.
say_unknown_option() {
  words=$(printf '%s\n' "$changed_text" | grep -oE -e '-XX:[+-]?[A-Za-z0-9_]+(=[A-Za-z0-9.]+([ "]|$)|[ "]|$)' | tr -d '"' | head -n 100)
  [ -n "$words" ] && keeps_java && find_account || return 0
  # shellcheck disable=SC2016,SC2086 # The inner shell expands it. Each option becomes one argument.
  as_server 'exec "$@"' "$(readlink "/proc/$pid/exe")" -XX:+UnlockDiagnosticVMOptions -XX:+UnlockExperimentalVMOptions \
    $words -XX:+NoFurtherOption -version 2>&1 </dev/null |
    sed -n "/NoFurtherOption/d; s/^Improperly specified/Unrecognized/; s/^Unrecognized VM option '\(.*\)'\$/unknownOption=\1/p"
}

# Reads lines `CTIME MTIME PATH`, and prints `AGE PATH` for each. A manager keeps its files as they were when it loaded them.
with_ages() {
  while read -r changed_at written_at file; do
    age=unchanged
    case $file:$unit_facts in
      *.service:*NeedDaemonReload=yes* | *.service.d/*:*NeedDaemonReload=yes*) age=touched ;;
      *supervisor*:*) [ "$written_at" -lt "$(started_at "$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")")" ] || age=touched ;;
    esac
    [ "$changed_at" -lt "$java_start" ] || age=touched
    [ "$written_at" -lt "$java_start" ] || [ "$changed_at" -lt "$java_start" ] || age=edited
    printf '%s %s\n' "$age" "$file"
  done
}

# Sets `aged_files` to the lines of `with_ages`.
read_ages() {
  set --
  while IFS= read -r file; do [ -z "$file" ] || set -- "$@" "$file"; done <<END
$(option_files)
END
  aged_files=$([ $# -eq 0 ] || stat -L -c '%Z %Y %n' "$@" | with_ages)
}

# systemd warns of much that does not matter. Only with these words does it refuse a unit.
say_unloaded_unit() {
  case $unit_facts in *NeedDaemonReload=yes*) ;; *) return 0 ;; esac
  printf '%s\n' "$unit_facts" | grep -E '^(ExecStart|Environment)=' | say64 loadedUnit
  timeout 5 systemd-analyze verify "${unit%.service}.service" 2>&1 </dev/null |
    sed -nE "s/^${unit%.service}\.service: (.* Refusing\.|Command \/[^ ]* is not executable.*)\$/unitFault=\1/p"
}

# A variable of a drop-in that an environment file overrides stays without effect, also after a restart.
may_override_drop_in() {
  case $unit_facts in *DropInPaths=/*) [ -n "$(environment_files)" ] ;; *) return 1 ;; esac
}

say_option_files() {
  supervised=$(printf '%s\n' "$process_variables" | sed -nE 's/^SUPERVISOR_(PROCESS|GROUP)_NAME=([A-Za-z0-9_.-]+)$/\2/p' | tr '\n' '|')
  supervised=${supervised%|}
  read_ages
  say_unloaded_unit
  changed=$(printf '%s\n' "$aged_files" | sed -nE 's/^(touched|edited) //p')
  # A start by hand can have passed on a heap that no file has any more.
  case $stops_by:$process_words in *-javaagent:* | signal:*-Xmx*-Xmx*) ;; *) [ -n "$changed" ] || may_override_drop_in || return 0 ;; esac
  printf '%s\n' "$aged_files" | while read -r age name; do
    [ -z "$name" ] || { printf '%s %s\n' "$age" "$name"; printf '%s\n' "$name" | lines_of_files; } | say64 startFile
  done
  # The image of a container has its own Java and agents.
  [ -z "$container_name" ] || return 0
  changed_text=$(printf '%s\n' "$changed" | grep -vE '/(zkServer\.sh|zookeeper-server-start[^/]*|kafka-run-class[^/]*)$' | lines_of_files)
  printf '%s\n' "$process_words" "$changed_text" | missing_agent_files | sed 's/^/missingFile=/'
  say_unknown_option
  say_missing_java
}

# Prints those of ZooKeeper's own scripts that a container has from a mount.
say_mounted_files() {
  for name in zookeeper-env.sh java.env; do
    mounted=$(on_host "${path_in_container%/*}/$name") || continue
    # The container can write there, and a link would lead to a file of the host.
    if [ ! -f "$mounted" ] || [ -L "$mounted" ]; then continue; fi
    { stat -L -c '%Z %Y %n' "$mounted" | with_ages; without_comments <"$mounted" | head -c 100000; } | say64 startFile
  done
}

say_java() {
  say openJava "$(readlink "/proc/$pid/exe")"
  next_java=$(java_program) && [ -x "$next_java" ] && say nextJava "$(readlink -f "$next_java")"
}

say_jars() {
  find "/proc/$pid/fd/" -lname '*zookeeper-3.*.jar*' -exec readlink {} + | sed 's/^/openJar=/'
  class_path | while IFS= read -r entry; do
    case $entry in
      /*/\* | /*/*zookeeper-3.*.jar) set -- "${entry%/*}"/*zookeeper-3.*.jar ;;
      /*/zookeeper.jar) set -- "${entry%.jar}"-3.*.jar ;;
      *) continue ;;
    esac
    [ -e "$1" ] || continue
    for jar do say nextJar "$jar"; done
    break
  done
}

if [ -n "$pid" ]; then
  {
    java_start=$(java_started_at "$pid")
    java_start=${java_start:-$process_start}
    say_option_files
    if [ -n "$container_name" ]; then say_mounted_files; else say_java; say_jars; fi
    # A copy of the file of a container has its times.
    [ "$(stat -L -c %Y "$configuration" || echo 0)" -lt "$java_start" ] || say hasNewSettings yes
    [ -z "${KUBERNETES_SERVICE_HOST-}" ] || env | grep -E -e '-[XD]|^[A-Z_]*HEAP[A-Z_]*=' | say64 podVariables
  } 2>/dev/null
fi
