# Prints the scripts of genconf/, each under the name that it has on a node. Read-only.
# Each input is a path, or empty if config.yaml names no such script.

. ../../../../servers/host/shell/output.sh
: "${detect_ip?}"           # The script for the private address, usually ip-detect.
: "${detect_ip_public?}"    # The script for the public address.
: "${detect_ip6?}"          # The script for the IPv6 address.
: "${detect_fault_domain?}" # The script for the region and the zone.

# report_script NAME FILE: prints nothing if the file is missing.
report_script() {
  [ ! -f "$2" ] || head -c 100000 "$2" | say64 "$1"
}

report_script detect_ip "$detect_ip"
report_script detect_ip_public "$detect_ip_public"
report_script detect_ip6 "$detect_ip6"
report_script detect_fault_domain "$detect_fault_domain"
exit 0
