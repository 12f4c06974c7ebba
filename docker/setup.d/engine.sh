# shellcheck shell=bash
# The part of docker/setup that finds or starts the container engine.

engine_pid=/run/ordeal-dockerd.pid
engine_log=/var/log/ordeal-dockerd.log

engine_answers() { timeout 10 docker version --format '{{.Server.Version}}' 2>/dev/null; }

# Fails if an engine is running but this user may not use it; installing or restarting would not help.
require_access() {
    local output user
    output=$(timeout 10 docker version 2>&1 >/dev/null) || true
    [[ $output == *'permission denied'* ]] || return 0
    user=$(id -un 2>/dev/null) || user=$EUID
    die "user $user has no permission to use the container engine at ${DOCKER_HOST:-/var/run/docker.sock}; run 'sudo usermod -aG docker $user' and log in again"
}

# Fails if the client is configured for a different engine than the one that start_engine would start.
require_default_address() {
    local address=${DOCKER_HOST:-}
    [[ -n $address ]] || address=$(docker context inspect --format '{{.Endpoints.docker.Host}}' 2>/dev/null) || true
    case $address in
        '' | unix:///var/run/docker.sock | unix:///run/docker.sock) ;;
        *) die "could not connect to the container engine at $address; start it, or change DOCKER_HOST or the docker context" ;;
    esac
}

# Fails if the stopped engine is the user's: start_engine would open its data with other options.
require_own_data() {
    if command -v docker >/dev/null && command -v dockerd >/dev/null && [[ ! -e $engine_log ]] &&
        as_root sh -c 'test -d /var/lib/docker/containers'; then
        die "Docker is installed but not running; start it, for example with 'sudo systemctl start docker'"
    fi
}

# A zombie does not count as running here. dockerd does count it, and would wait for it forever.
process_is() {
    local name state
    read -r _ name state _ 2>/dev/null <"/proc/$1/stat" && [[ $name == "($2)" && $state != Z ]]
}

# Removes the PID files and sockets of a killed engine, which would prevent the next one from starting.
forget_dead_engine() {
    local file pid
    for file in "$engine_pid" /run/docker.pid /run/docker/containerd/containerd.pid; do
        [[ -e $file ]] || continue
        pid=$(as_root cat "$file")
        process_is "$pid" dockerd || process_is "$pid" containerd || as_root rm -f "$file"
    done
    [[ -e /run/docker/containerd/containerd.pid ]] || as_root rm -f /run/docker/containerd/containerd.sock{,.ttrpc}
}

start_engine() {
    require_access
    forget_dead_engine
    if [[ -e $engine_pid || -e /run/docker.pid ]]; then
        die "the container engine is running but does not respond; stop it (docker/teardown, if docker/setup started it) and try again"
    fi
    local from=$SECONDS
    # Publish ports on loopback by default. Use the address range reserved for benchmarks, which no real
    # network uses. Detach, and do not inherit the lock.
    as_root setsid sh -c "exec dockerd --pidfile $engine_pid --storage-driver overlay2 \
        --ip 127.0.0.1 --bip 198.18.0.1/24 --default-address-pool base=198.18.32.0/19,size=24 >>$engine_log 2>&1" </dev/null >/dev/null 2>&1 9>&- &
    local starting=$!
    until engine_answers >/dev/null; do
        require_access
        if ! kill -0 "$starting" 2>/dev/null || ((SECONDS - from > 40)); then
            tail -n 5 "$engine_log" >&2
            die "dockerd did not start; see $engine_log"
        fi
        sleep 0.1
    done
    printf '%5d s  started container engine %s; docker/teardown stops it\n' $((SECONDS - from)) "$(engine_answers)"
    remove_leftovers
}

# Safe only right after the engine has started, when no run can be using objects with Ordeal's label.
remove_leftovers() {
    local kind ids
    for kind in container network volume; do
        case $kind in
            container) ids=$(docker ps -aq --filter label=dev.ordeal) ;;
            *) ids=$(docker "$kind" ls -q --filter label=dev.ordeal) ;;
        esac
        [[ -n $ids ]] || continue
        # shellcheck disable=SC2086 # one word each
        docker "$kind" rm -f $ids >/dev/null 2>&1 || docker "$kind" rm $ids >/dev/null
        report "removed $(wc -w <<<"$ids") ${kind}s left behind by a run"
    done
}
