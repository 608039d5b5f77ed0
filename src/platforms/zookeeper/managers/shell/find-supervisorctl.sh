# A probe of discovery, which sets `id` to the process of the server. If PATH has no supervisorctl, prints the one
# beside the supervisord above that process. Read-only.

# shellcheck disable=SC2154 # Discovery sets it.

above=$id
command -v supervisorctl >/dev/null ||
  while above=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$above/status") && [ "${above:-0}" -gt 1 ]; do
    beside=$(tr '\0' '\n' <"/proc/$above/cmdline" | sed -n 's|^\(/[^ ]*/\)supervisord$|\1supervisorctl|p' | head -n 1)
    # Root will run it, so no other account may be able to replace it.
    if [ -x "$beside" ] && [ "$(stat -L -c %u "$beside")" = "$(id -u)" ]; then echo "$beside"; break; fi
  done
