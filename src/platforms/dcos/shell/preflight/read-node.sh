# Prints what the preflight checks on a master or an agent. Read-only.
# preflight/read-hosts.ts explains each value.

. ../lib/host-facts.sh

report_host_facts
say version "$(sed -n 's/.*"version": *"\([^"]*\)".*/\1/p' /opt/mesosphere/etc/dcos-version.json 2>/dev/null)"
say serversSpec "$(sed -n 's/^EXHIBITOR_STATICENSEMBLE=//p' /opt/mesosphere/etc/exhibitor 2>/dev/null)"
# shellcheck disable=SC2002 # A missing file must give an empty value. With `<`, say64 would not run.
cat /opt/mesosphere/etc/master_list 2>/dev/null | say64 masters
for role in /etc/mesosphere/roles/*; do
  [ ! -e "$role" ] || say roles "$(basename "$role")"
done
if [ -e /opt/mesosphere/install_progress ]; then say isInterrupted yes; else say isInterrupted no; fi
systemctl list-units --no-legend --no-pager --plain --state=running 'succession-*.service' 2>/dev/null |
  awk '{ print "units=" $1 }'
