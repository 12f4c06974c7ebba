# shellcheck shell=sh disable=SC2154,SC2016
# Starts a process that outlives Ordeal and its terminal, and runs a user's $undo at the deadline. It ends as soon as
# the file $record is gone, or after an hour of failed attempts.
export timer='
end=$(($(date +%s) + ORDEAL_DEADLINE))
while [ -e "$record" ] && [ "$(date +%s)" -le $end ]; do sleep 1; done
while [ -e "$record" ] && [ "$(date +%s)" -le $((end + 3600)) ] && ! printf "{\n%s\n} </dev/null\n" "$undo" | sh -es; do
    sleep 5
done'
$(command -v setsid) nohup sh -c 'eval "$timer"' ordeal-undo-timer >/dev/null 2>&1 &
