# Prints what decides the Java options of the next start of a running server. Read-only. `optionFilesSchema` in
# next-options.ts explains each key. It runs none of the files: they are the operator's, and can have effects.

# shellcheck disable=SC2154 # read-start.sh sets `unit_program`, and calls `read_process`.

. ./read-start.sh
. ./as-server.sh

# Prints the files of the start that exist. The scripts of releases have options that only some starts get.
option_files() {
  start_files | while IFS= read -r file; do
    case $file in
      */zkServer.sh | */zookeeper-server-start* | */java | */bin/sh | */bin/bash) ;;
      /etc/supervisor*) [ ! -e "$file" ] || ! grep -qsiE 'zookeeper|QuorumPeer' "$file" || printf '%s\n' "$file" ;;
      *) [ ! -f "$file" ] || printf '%s\n' "$file" ;;
    esac
  done
}

# Whether only systemd reads this file. A script that includes it, or a shell in `ExecStart`, has the last word.
is_only_for_systemd() {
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

# Reads paths, and prints the lines of these files that count for a start of the server.
lines_of_files() {
  while IFS= read -r file; do
    if is_only_for_systemd "$file"; then
      environment_assignments <"$file" | grep -v '^CLIENT_JVMFLAGS='
    else
      grep -sIvE '^[[:space:]]*([#;]|(export +)?CLIENT_JVMFLAGS=|Exec(Stop|Reload))' "$file" | sed 's/[[:space:]]#.*//'
    fi
  done | head -c 400000
}

# Prints the scripts of the release, and the files that those of the start include.
further_files() {
  # shellcheck disable=SC2020 # Both characters become a line break.
  { tr '\0:' '\n\n' <"/proc/$pid/cmdline" | sed -n 's|^\(/.*/bin\)/\.\./.*|\1|p' | head -n 1; echo /usr/share/zookeeper/bin; } |
    while IFS= read -r bin; do ls "$bin"/zk[SE]*.sh "$bin"/kafka-run-class* "$bin"/zookeeper-server-start*; done
  option_files | lines_of_files | sed -nE 's/(^|.*[[:space:];&])(\.|source) +"?(\/[^ ";]+).*/\3/p'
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

say_option_files() {
  changed=$(option_files | while IFS= read -r file; do
    [ "$(stat -L -c %Z "$file")" -lt "$process_start" ] || printf '%s\n' "$file"
  done)
  changed_text=$([ -z "$changed" ] || printf '%s\n' "$changed" | lines_of_files)
  case $process_words in *-javaagent:*) ;; *) [ -n "$changed" ] || return 0 ;; esac
  missing=$(printf '%s\n' "$process_words" "$changed_text" | missing_agent_files)
  [ -n "$changed$missing" ] || return 0
  printf '%s\n' "$changed" | sed '/./!d; s/^/changedFile=/'
  printf '%s\n' "$missing" | sed '/./!d; s/^/missingFile=/'
  printf %s "$changed_text" | say64 changedText
  say_unknown_option
  say_missing_java
  { start_files; further_files; } | lines_of_files | grep -E -e '-D|-X|-javaagent' | say64 startText
}

# The image of a container has its own files.
[ -z "$pid" ] || [ -n "$container_name" ] || say_option_files 2>/dev/null
