# Like receive-stream.sh, for a connection that can lose bytes on their way when one of its sides ends. Standard input has:
#   MARK A N   the mark, the length of the next line, and the size of the command's input
#   COMMAND    in base64; it becomes succession_c
#   N bytes    the input of the command, as it is
#
# The caller keeps the standard input open until it has seen the last line of the standard output. That is its receipt,
# and this script waits for it. Keep each statement on one line: see receive-command.sh.

: "${succession_mark?}" # A random word. It separates our output from that of the login shell.

echo "$succession_mark"
echo "$succession_mark" >&2
while read -r succession_k succession_a succession_n || exit 71; do [ "$succession_k" = "$succession_mark" ] && break; done
IFS= read -r succession_c
[ ${#succession_c} = "$succession_a" ] || exit 72
succession_c=$(echo "$succession_c" | base64 -d) || exit 73
head -c "$succession_n" | ( eval "$succession_c" )
echo "$succession_mark end $?" >&2
echo "$succession_mark end"
cat >/dev/null
