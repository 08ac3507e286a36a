#!/bin/sh
# Does in a container what systemd does on a machine: starts `ballot host run` once it is set up, and again when it ends.
# `ballot host install` restarts the server by ending the process that HOST_PID_FILE names.
set -u
data=/var/lib/ballot-host
server=
trap '[ -z "$server" ] || { kill "$server"; wait "$server"; }; exit 0' TERM INT

# Ends what a server left behind, because it may hold a port. Docker's init, process 1, has adopted it.
# Commands of `docker compose exec` are not children of init, and keep running.
end_orphans() {
    [ $$ != 1 ] || return 0
    grep -ls '^PPid:[[:space:]]*1$' /proc/[0-9]*/status | cut -d/ -f3 | while read -r pid; do
        [ "$pid" = $$ ] || kill -KILL "$pid" 2>/dev/null
    done
}

[ -e $data/host.json ] || echo "Not set up yet. Run: docker compose exec server ballot host install"
while :; do
    if [ -e $data/host.json ] && [ ! -e $data/restoring ]; then
        end_orphans
        ballot host run &
        server=$!
        echo "$server" >"$HOST_PID_FILE"
        wait "$server"
        server=
        rm "$HOST_PID_FILE"
    fi
    sleep 3
done
