# Prints which files of the server, besides its data, a reboot would take away. Read-only.

. ../../../servers/member/shell/host.sh
. ../../../servers/actions/reboot/shell/find-erased.sh

: "${dynamic?}"   # The path of dynamicConfigFile on the host. Empty if the server list is in zoo.cfg.
: "${key_files?}" # A list of the files with keys and credentials, as the server sees them.

# A file that only the container has returns with the container.
[ -n "$copy" ] || say_erased configuration "$configuration"
[ -z "$dynamic" ] || say_erased configuration "$dynamic"
eval "set -- $key_files"
for key_file do
  if key_file=$(on_host "$key_file"); then say_erased keys "$key_file"; fi
done
