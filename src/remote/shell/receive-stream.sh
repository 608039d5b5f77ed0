# Like receive-command.sh, for a command whose standard input is too large for a variable. Standard input has:
#   MARK A     the mark, and the length of the next line
#   COMMAND    in base64; it becomes succession_c
#   the input of the command, as it is, up to the end of the connection
#
# `read` takes no byte beyond its line, so the command gets all of its input. It must itself find out whether that
# input is complete. Keep each statement on one line: see receive-command.sh.

: "${succession_mark?}" # A random word. It separates our output from that of the login shell.

echo "$succession_mark"
echo "$succession_mark" >&2
while read -r succession_k succession_a || exit 71; do [ "$succession_k" = "$succession_mark" ] && break; done
IFS= read -r succession_c
[ ${#succession_c} = "$succession_a" ] || exit 72
succession_c=$(echo "$succession_c" | base64 -d) || exit 73
( eval "$succession_c" )
echo "$succession_mark end $?" >&2
