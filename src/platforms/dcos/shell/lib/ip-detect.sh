# Runs the operator's ip-detect, which tells DC/OS the address of a host.

# What detect_address prints for a script that only an installed DC/OS can run. It is also `detectedLater` in
# shell-libraries.ts.
detected_later='DC/OS itself runs it'

# detect_address FILE: runs the script with the interpreter that its first line names, and prints its output
# without white space. If the script fails, prints its status, output and errors, and returns 1. Exhibitor
# judges the same way: the status must be 0, and the error output means nothing (start_exhibitor.py in
# dcos/dcos).
#
# DC/OS brings its own Python (packages/python), so a script in Python may be unable to run before the
# install.
detect_address() {
  detect_file=$1
  # shellcheck disable=SC2046 # Splits the interpreter from its options.
  set -- $(sed -n '1s/^#!//p' "$detect_file")
  [ "$#" -gt 0 ] || set -- /bin/bash
  interpreter=$1
  [ "${interpreter##*/}" != env ] || interpreter=${2-}
  case $interpreter in
    /opt/mesosphere/*)
      printf %s "$detected_later"
      return 0
      ;;
    python | python3)
      if ! command -v "$interpreter" >/dev/null 2>&1; then
        printf %s "$detected_later"
        return 0
      fi
      ;;
  esac
  printed=$(timeout 30 "$@" "$detect_file" 2>"$detect_file.errors" </dev/null)
  status=$?
  errors=$(tail -c 200 "$detect_file.errors")
  rm -f "$detect_file.errors"
  if [ "$status" -ne 0 ]; then
    printf 'status %s: %s %s' "$status" "$printed" "$errors"
    return 1
  fi
  printf %s "$printed" | tr -d '[:space:]'
  return 0
}
