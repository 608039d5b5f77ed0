# Prints what write-key.sh has saved. Read-only.

. ../../../../servers/member/shell/host.sh

: "${save_as?}" # The file in `data` that has the former zoo.cfg.

say saved "$(base64 "$data/$save_as" 2>/dev/null | tr -d '\n')"
say savedProcess "$(cat "$data/$save_as.process" 2>/dev/null)"
