# Prints the `text` of a small file of the bootstrap CA: its root certificate or a preshared key. The text is
# empty if there is no such file. Read-only.

. ../../../../servers/host/shell/output.sh
: "${file?}" # The path of the file.

[ ! -e "$file" ] || [ -r "$file" ] || fail "$file can't be read"
head -c 100000 "$file" 2>/dev/null | say64 text
