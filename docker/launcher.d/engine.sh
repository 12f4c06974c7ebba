# shellcheck shell=bash
# Part of the launcher `ordeal`: where the container engine is, and whether a command has to run on its host.

engine_answers() { command -v docker >/dev/null && docker version >/dev/null 2>&1; }

# Prints the address of the engine that the docker client uses.
engine_address() {
  if [ -n "${DOCKER_HOST:-}" ]; then
    echo "$DOCKER_HOST"
  elif [ -n "${DOCKER_CONTEXT:-}" ] || grep -qs '"currentContext"' "${DOCKER_CONFIG:-${HOME:-}/.docker}/config.json"; then
    docker context inspect --format '{{.Endpoints.docker.Host}}' 2>/dev/null || true
  else
    echo unix:///var/run/docker.sock
  fi
}

# Whether this process can reach the containers, that is, the engine listens in this network namespace and not
# in a VM, another namespace or on another host. If no engine is running, docker/setup starts one here.
reaches_members() {
  local socket
  [ "$(uname)" = Linux ] || return 1
  socket=$(engine_address)
  case $socket in
    */.docker/desktop/*) return 1 ;;
    unix://*) socket=${socket#unix://} ;;
    *) return 1 ;;
  esac
  [ -S "$socket" ] && [ -r /proc/net/unix ] || return 0
  # Flags 00010000 marks the listening socket; connections have the same path. The path may be listed with or
  # without /var. A dead engine leaves its socket file behind.
  awk -v socket="${socket#/var}" '$4 == "00010000" && ($NF == socket || $NF == "/var" socket) { found = 1 }
    END { exit !found }' /proc/net/unix || ! engine_answers
}

# Fails in Ordeal's own image if that was started without the engine's host network: the engine's bridge
# interface is not visible. The Java code would detect this too, but only after starting a container.
require_engine_network() {
  local bridge advice='start it with --network host'
  if [ ! -x "$home/java/bin/java" ] || reaches_members; then return 0; fi
  bridge=$(docker network inspect --format '{{index .Options "com.docker.network.bridge.name"}}' bridge 2>/dev/null) || return 0
  if [ -z "$bridge" ] || grep -q "^ *$bridge:" /proc/net/dev; then return 0; fi
  case $(docker info --format '{{.SecurityOptions}}' 2>/dev/null) in
    *name=rootless*) advice="$advice, and rootless Docker 29.5 or later with DOCKERD_ROOTLESS_ROOTLESSKIT_DETACH_NETNS=false" ;;
  esac
  fail 4 "could not reach the engine's containers from inside this container; $advice"
}

# is_for_engine_host NEEDS: whether a command must run in a container on the engine's host.
is_for_engine_host() {
  case "${ORDEAL_WHERE:-}" in
    here) return 1 ;;
    engine) return 0 ;;
    ?*) fail 2 "invalid value '$ORDEAL_WHERE' for ORDEAL_WHERE; expected here or engine" ;;
  esac
  case $1 in
    # A container would lack the user's ssh, keys and passwords.
    running-cluster) return 1 ;;
    containers* | process-of-up) reaches_members || return 0 ;;
  esac
  [ -z "$jdk" ] && engine_answers
}

# Only commands for a running cluster need a URL with a password, and they never run in a container.
run_on_engine_host() {
  require_files "$@"
  [ -z "$hidden" ] || fail 2 "an argument contains a password, which would be visible on the engine's host; remove it"
  exec "$home/docker/ordeal/run-on-engine-host" "$@"
}

# lacks_setup NEEDS COMMAND: `doctor` only reports what is missing.
lacks_setup() { [[ $1 == containers* && $2 != doctor ]] && ! "$home/docker/setup" --look; }

set_up() {
  "$home/docker/setup" --ask >&2 ||
    fail 4 "could not set up the container engine and images; see the output of docker/setup above"
}
