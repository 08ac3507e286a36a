#!/bin/sh
# Does in a container what systemd does on a machine: starts `ballot host run` once it is set up, and again when it ends.
# `ballot host install` restarts the server by ending the process that HOST_PID_FILE names.
set -u
data=/var/lib/ballot-host
server=
trap '[ -z "$server" ] || { kill "$server"; wait "$server"; }; exit 0' TERM INT

[ -e $data/host.json ] || echo "Not set up yet. Run: docker compose exec server ballot host install"
while :; do
    if [ -e $data/host.json ] && [ ! -e $data/restoring ]; then
        ballot host run &
        server=$!
        echo "$server" >"$HOST_PID_FILE"
        wait "$server"
        server=
        rm "$HOST_PID_FILE"
    fi
    sleep 3
done
