# Lists files and searches them for addresses. search-files.sh runs this file under a time limit, with a
# temporary folder as its argument. It writes only into that folder:
#
#   list        the files to search, separated by NUL
#   hits        one line FILE:LINE:ADDRESS for each match
#   find, grep  the exit statuses of find and of xargs
#   errors      the messages of both

: "${place?}"     # host: the configuration files of this host. genconf: the working directory.
: "${patterns?}"  # -e ADDRESS for each address, as quoted words.
: "${max_lines?}" # The search ends after this number of hits.

folder=$1

# Both searches skip files of 1 MiB and more, which are no configuration.

# Skips what DC/OS writes itself and updates with each configuration: the packages dcos-config and
# dcos-metadata, and /etc/resolv.conf. In other packages, operators can have edited only etc/.
# Links are not followed, because every file of /opt/mesosphere/etc is a link into a package.
list_host_files() {
  find /etc /opt/mesosphere /opt/mesosphere/packages/*/etc \
    /var/lib/dcos/mesos-slave-common /var/lib/dcos/mesos-resources \
    \( -path /opt/mesosphere/packages -o -path /etc/resolv.conf \
    -o -path '/opt/mesosphere/packages/dcos-config--*' -o -path '/opt/mesosphere/packages/dcos-metadata--*' \) \
    -prune -o -type f -size -1024k -print0
}

# Skips the output of the generator, and backups.
list_genconf_files() {
  find . \( -path ./serve -o -path ./state \
    -o -name 'config.yaml.succession-*' -o -name '*.bak' -o -name '*.old' -o -name '*~' \) \
    -prune -o -type f -size -1024k -print0
}

if [ "$place" = genconf ]; then list_genconf_files; else list_host_files; fi >"$folder/list" 2>"$folder/errors"
echo "$?" >"$folder/find"

# With -w, 10.0.0.1 does not match 10.0.0.12. With -o, grep does not print the rest of the line, which can
# contain a secret.
eval "set -- $patterns"
{
  xargs -0 -r grep -IonwHF "$@" -- <"$folder/list" 2>>"$folder/errors"
  echo "$?" >"$folder/grep"
} | head -n "$max_lines" >"$folder/hits"
