# Replaces config.yaml by the text from the standard input (one line of base64), and keeps a copy of the
# former file. Fails if another program has changed the file since Succession read it. Safe to repeat.

. ../lib/bootstrap.sh
: "${directory?}" # The folder of the generator.
: "${copy?}"      # The path of the copy, relative to the directory.
: "${read_sha?}"  # The SHA-256 of config.yaml when Succession read it.
: "${new_sha?}"   # The SHA-256 of the new text.

changed_meanwhile='another program changed genconf/config.yaml at the same time'

enter_generator_folder "$directory"
read -r encoded || fail 'the new text is not complete'
present_sha=$(sha256_of "$config")
if [ "$present_sha" = "$new_sha" ]; then
  say did 'not changed'
  exit 0
fi
[ "$present_sha" = "$read_sha" ] || fail "$changed_meanwhile"
copy_config_once "$copy"

new_file="$config.new.$$"
errors=$(printf '%s' "$encoded" | write_like "$config" "$new_file" base64 -d 2>&1) || fail "$errors"

if [ "$(sha256_of "$new_file")" != "$new_sha" ]; then
  rm -f "$new_file"
  fail 'the new text is not complete'
fi
if [ "$(sha256_of "$config")" != "$read_sha" ]; then
  rm -f "$new_file"
  fail "$changed_meanwhile"
fi
replace_file "$new_file" "$config"
say did "changed; the former text is in $copy"
