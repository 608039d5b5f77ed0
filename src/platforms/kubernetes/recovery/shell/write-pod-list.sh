# Gives the claims of a held pod a dynamic server list, in a second pod. Safe to repeat after a kill at any point.
#
# The standard input has two lines of base64: zoo.cfg, which can contain passwords, and the list.

. ../../../../servers/member/shell/host.sh
. ../../../../servers/recovery/shell/claim.sh

: "${list_path?}" # The file that the new zoo.cfg names.

require_claim
{ read -r zoo_cfg && read -r list; } || fail write 'the new files have not arrived completely'
make_folder "$(dirname "$configuration")" ''
write_file "$list_path" "$list"
write_file "$configuration" "$zoo_cfg"
# A list that was proposed but not committed. In an election, the server would need a quorum of that one too.
text=$(rm -f "$configuration.dynamic.next" 2>&1) || fail write "$text"
