# Checks that a host can download a file.

. ../../../../servers/host/shell/output.sh

# report_http_status URL: prints `url`, the HTTP status that this host gets, or 000 without an answer.
report_http_status() {
  say url "$(curl -sI -o /dev/null -w '%{http_code}' --max-time 20 "$1" 2>/dev/null)"
}
