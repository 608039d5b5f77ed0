# Prints a file of the operator for a copy. Read-only.
#   content  the bytes, in base64
#   access   mode, user and group: first of the file, then of each folder above it

. ../../../../servers/host/shell/output.sh
: "${file?}" # The path.

[ -r "$file" ] || fail "there is no $file"
printf 'content=%s\n' "$(base64 <"$file" | tr -d '\n')"
path=$file
while [ -n "$path" ]; do
  say access "$(stat -L -c '%a %U %G' "$path")"
  path=${path%/*}
done
