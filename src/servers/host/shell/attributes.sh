# Writes the file that will replace another one by a rename.

# write_like MODEL NEW COMMAND...: creates NEW with the output of COMMAND. NEW gets the mode, the access list, the
# extended attributes and the SELinux label of MODEL, and its owner if our account may set that.
#
# The attributes come before the content, which can have passwords. The file is open by then, so its mode can
# forbid writing.
write_like() (
  model=$1 draft=$2
  shift 2
  rm -f "$draft"
  umask 077
  # The copy also has the time of MODEL.
  # shellcheck disable=SC2094 # Nothing reads NEW.
  { copy_attributes "$model" "$draft" && "$@"; } >"$draft" && touch "$draft"
)

# copy_attributes MODEL NEW: only the cp of GNU has these options. With BusyBox, the owner and the mode stay.
copy_attributes() {
  if cp --version >/dev/null 2>&1; then
    cp --attributes-only --preserve=all "$1" "$2"
  else
    chown "$(stat -L -c %u:%g "$1")" "$2" 2>/dev/null
    chmod "$(stat -L -c %a "$1")" "$2"
  fi
}
