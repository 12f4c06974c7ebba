# shellcheck shell=sh disable=SC2154,SC2016
# Starts a process that outlives Ordeal and its terminal, and runs a user's $undo at the deadline. The fault's own
# command may take $limit seconds, so the undo is repeated then if that is later. The process ends as soon as the
# file $record is gone, or after an hour of failed attempts.
export timer='
begun=$(date +%s)
undo_after() {
    while [ -e "$record" ] && [ "$(date +%s)" -le $((begun + $1)) ]; do sleep 1; done
    while [ -e "$record" ] && [ "$(date +%s)" -le $((begun + $1 + 3600)) ] &&
        ! printf "{\n%s\n} </dev/null\n" "$undo" | sh -es; do
        sleep 5
    done
}
undo_after "$ORDEAL_DEADLINE"
[ "$limit" -lt "$ORDEAL_DEADLINE" ] || undo_after $((limit + 1))'
$(command -v setsid) nohup sh -c 'eval "$timer"' ordeal-undo-timer >/dev/null 2>&1 &
