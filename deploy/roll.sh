#!/bin/sh
# Brings a changed image, secret, setting or swarm-stack.yml to a running stack, one node after the other:
#
#   BALLOT_IMAGE=registry.example.org/ballot-ledger:0.10.0 deploy/roll.sh [STACK]
#
# with the same BALLOT_ variables as for `docker stack deploy`. Each node in swarm-stack.yml gets its PostgreSQL, its
# migrations and its ledger service, in this order; a service that has not changed keeps running. The next node's turn
# comes when this one is well; if one is not, nothing else is touched. Run on a manager.
set -eu
cd "$(dirname "$0")/.."
stack=${1:-ballot}
keys=${BALLOT_KEYS:-./keys}
if [ -f "$keys/stack.env" ]; then
    set -a
    # shellcheck source=/dev/null
    . "$keys/stack.env"
    set +a
fi

# A config's name follows its content, because docker refuses to change one.
digest() {
    sha256sum "deploy/$1" | cut -c 1-12
}
SUM_POSTGRES=$(digest postgres.sh) SUM_REDIS=$(digest redis.sh) SUM_HAPROXY=$(digest haproxy.cfg)
export SUM_POSTGRES SUM_REDIS SUM_HAPROXY

# The stack file with one of its services: docker leaves those that are not in it as they are.
only() {
    awk -v keep="$1:" '
        /^[a-z]/ { inside = ($1 == "services:"); wanted = 1 }
        inside && /^  [a-z]/ { wanted = ($1 == keep) }
        wanted
    ' swarm-stack.yml
}

# Newer docker commands say at length that they do not wait, unless told not to.
detach=
if docker stack deploy --help | grep -q -e --detach; then detach=--detach=true; fi

deploy() {
    # Docker Hub rebuilds its images under the same tags, and a restart of Redis would sign everybody out.
    case $1 in
    ledger* | migrate*) resolve=always ;;
    *) resolve=changed ;;
    esac
    # shellcheck disable=SC2086
    only "$1" | docker stack deploy $detach --with-registry-auth --resolve-image "${BALLOT_RESOLVE_IMAGE:-$resolve}" \
        --compose-file - "$stack" >/dev/null
}

state() {
    docker service inspect --format '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}' "$stack$1"
}

# A job that is still running shows "1/1 (0/1 completed)".
is_well() {
    docker service ls --filter "name=$stack$1" --format '{{.Name}} {{.Replicas}}' |
        grep -Eq "^$stack$1 (1/1|0/1 \(1/1 completed\))$"
}

replace() {
    echo "$1"
    deploy "$1"
    sleep 3
    waited=0
    until is_well "_$1" && [ "$(state "_$1")" != updating ]; do
        case $(state "_$1") in
        rollback* | paused) break ;;
        esac
        waited=$((waited + 1))
        if [ "$waited" -gt 300 ]; then
            echo "$1 is not well after five minutes: nothing else was touched" >&2
            exit 1
        fi
        sleep 1
    done
    case $(state "_$1") in
    rollback* | paused)
        echo "$1 did not come up and was put back: nothing else was touched" >&2
        exit 1
        ;;
    esac
}

# The gateways come first, because they route between the versions. Their own update_config replaces one at a time.
deploy gateway
# The first node comes last. It serves the pages, and new pages need routes that the older nodes lack.
nodes=$(sed -n 's/^  ledger\([0-9]*\):$/\1/p' swarm-stack.yml | tac)
for node in $nodes; do
    replace "postgres$node"
    replace "migrate$node"
    replace "ledger$node"
done
replace redis
echo "done"
