# The files that a unit names in `EnvironmentFile=`. Read-only. The caller sets `unit_facts` to the output of `systemctl show`.

# shellcheck disable=SC2154 # The caller sets it.

# environment_files [no]: prints their paths. With `no`, only those without which systemd does not start the unit.
environment_files() {
  case $unit_facts in *EnvironmentFile*) ;; *) return 0 ;; esac
  printf '%s\n' "$unit_facts" | sed -n "s/^EnvironmentFiles*=\\(\\/.*\\) (ignore_errors=${1:-.*})\$/\\1/p"
}

# A path can be a pattern. In a folder that this account can't list, nothing counts as missing.
missing_environment_files() {
  environment_files no | while IFS= read -r pattern; do
    IFS=
    for match in $pattern; do [ ! -e "$match" ] || continue 2; done
    above=$(dirname "$(readlink -m "$pattern")")
    until [ -e "$above" ]; do above=$(dirname "$above"); done
    if [ -x "$above" ] && [ -r "$above" ]; then printf '%s\n' "$pattern"; fi
  done
}

# Prints the files that this account can't read, or can't look for.
hidden_environment_files() {
  environment_files | while IFS= read -r pattern; do
    IFS=
    for match in $pattern; do
      above=$match
      until [ -e "$above" ]; do above=$(dirname "$above"); done
      if [ "$above" = "$match" ]; then [ -r "$match" ]; else [ -x "$above" ]; fi || printf '%s\n' "$match"
    done
  done
}

# Reads such a file, and prints a line NAME="VALUE" for each variable that systemd sets (systemd.exec(5)). Only whole lines
# are comments, so `X="a" # b` has the value `a# b`. A line with `export` sets nothing. `$NAME` is not expanded: such a word
# is printed as `_NAME`, so that no reader takes it for a variable.
environment_assignments() {
  tr -d '\r' | awk '
    !isOpen {
      if ($0 ~ /^[ \t]*[#;]/ || !(sign = index($0, "="))) next
      name = substr($0, 1, sign - 1); gsub(/^[ \t]+|[ \t]+$/, "", name)
      $0 = substr($0, sign + 1); value = ""; quote = ""; isBare = 0
    }
    {
      isOpen = 0
      for (i = 1; i <= length($0); i++) {
        c = substr($0, i, 1)
        if (c == "\\" && quote != "\047") {
          c = substr($0, ++i, 1); isOpen = (c == ""); isBare = (quote == "")
          value = value (isBare || isOpen || c ~ /["\\`$]/ ? "" : "\\") c
        } else if (quote != "") { if (c == quote) quote = ""; else value = value c }
        else if (!isBare && (c == "\"" || c == "\047")) quote = c
        else if (isBare || c !~ /[ \t]/) { isBare = 1; value = value c }
      }
      if (quote != "" && !isOpen) { isOpen = 1; value = value " " }
      if (!isOpen) finish()
    }
    END { if (isOpen) finish() }
    function finish() {
      sub(/[ \t]+$/, "", value); sub(/^\$/, "_", value); gsub(/[ \t]\$/, " _", value)
      if (name ~ /^[A-Za-z_][A-Za-z0-9_]*$/) print name "=\"" value "\""
    }'
}
