# The only text that `ssh` and `sudo` get as an argument: it receives a command on standard input and runs it.
# So neither `ps` nor the log of sudo shows the command. Standard input has three lines:
#   MARK A B   the mark, and the lengths of the next two lines
#   COMMAND    in base64; it becomes succession_c
#   INPUT      the standard input of the command, in base64; it becomes succession_i
#
# The login shell of the host can be csh or fish. They read a quoted text as sh does only if it has no newline,
# backslash or exclamation mark. So ssh-command.ts joins the lines with "; ": keep each statement on one line.

: "${succession_mark?}" # A random word. It separates our output from that of the login shell.

echo "$succession_mark"
echo "$succession_mark" >&2
# A line before the mark is a password that sudo did not read.
while read -r succession_k succession_a succession_b || exit 71; do [ "$succession_k" = "$succession_mark" ] && break; done
# Two reads: to cut one text in two with ${text#*:} would take dash minutes for a megabyte.
IFS= read -r succession_c
succession_i=$(cat)
# Half a command, from a broken connection, must not run.
[ ${#succession_c} = "$succession_a" ] && [ ${#succession_i} = "$succession_b" ] || exit 72
succession_c=$(echo "$succession_c" | base64 -d) || exit 73
echo "$succession_i" | base64 -d | ( unset succession_i; eval "$succession_c" )
# The status travels as text, so that a command's own status 255 differs from a failure of ssh.
echo "$succession_mark end $?" >&2
