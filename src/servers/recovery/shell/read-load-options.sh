# Prints the Java options of the server, in the order in which Java applies them. Read-only. They can contain passwords.

. ../../member/shell/host.sh

# variable_options NAME: prints the options in this variable of the server.
variable_options() {
  tr '\0' '\n' <"/proc/$pid/environ" | sed -n "s/^$1=//p" | tr ' ' '\n'
}

# Reads options, and prints them with those in the files that they name.
with_option_files() {
  while IFS= read -r option; do
    case $option in
      @* | -XX:VMOptionsFile=*)
        option_file=${option#@}
        option_file=${option_file#-XX:VMOptionsFile=}
        case $option_file in /*) option_folder=root ;; *) option_folder=cwd ;; esac
        head -c 100000 "/proc/$pid/$option_folder/$option_file" | sed 's/#.*//' | tr -d "\"'\r" | tr -s ' \t' '\n'
        echo
        ;;
      *) printf '%s\n' "$option" ;;
    esac
  done | grep -E '^-[DX]'
}

if alive; then
  say runs yes
  {
    variable_options JAVA_TOOL_OPTIONS
    variable_options JDK_JAVA_OPTIONS
    tr '\0' '\n' <"/proc/$pid/cmdline"
  } 2>/dev/null | with_option_files 2>/dev/null | say64 options
  variable_options _JAVA_OPTIONS 2>/dev/null | with_option_files 2>/dev/null | say64 lastOptions
else
  say runs no
fi
