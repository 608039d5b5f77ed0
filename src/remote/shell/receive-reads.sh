# Like receive-command.sh, but it runs one command after the other until its standard input ends. For each command,
# the standard input has two lines:
#   MARK WORD A   the mark, a random word that stands around the output of this command, and the length of the next line
#   COMMAND       in base64; it becomes succession_c
#
# Each statement is on one line, and no line ends with `do`: see receive-command.sh.

: "${succession_mark?}" # A random word. A line without it is a password that sudo did not read.

echo "$succession_mark"
while read -r succession_k succession_w succession_a; do [ "$succession_k" = "$succession_mark" ] || continue
IFS= read -r succession_c
[ ${#succession_c} = "$succession_a" ] || exit 72
succession_c=$(echo "$succession_c" | base64 -d) || exit 73
echo "$succession_w"
echo "$succession_w" >&2
( eval "$succession_c" ) </dev/null
echo "$succession_w end $?" >&2
echo "$succession_w end"
done
