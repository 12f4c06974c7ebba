# shellcheck shell=bash
# The part of docker/setup that installs packages of the distribution.

as_root() {
    if [[ $EUID == 0 ]]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        die "could not run '$*' as root; run docker/setup as root, or install sudo"
    fi
}

lists_updated=

# Runs once, before the first query: a new machine or container has no package lists.
update_lists() {
    [[ -z $lists_updated ]] || return 0
    lists_updated=1
    # A broken third-party repository is not fatal, since all packages come from the distribution.
    as_root apt-get -q update >.cache/log/apt-update.log 2>&1 || report "apt-get update failed; see $here/.cache/log/apt-update.log"
}

is_available() {
    command -v apt-get >/dev/null && { [[ $EUID == 0 ]] || command -v sudo >/dev/null; } || return 1
    update_lists
    [[ -n $(apt-cache show "$1" 2>/dev/null) ]]
}

apt_install() { as_root env DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install "$@"; }

install_packages() {
    (($# > 0)) || return 0
    command -v apt-get >/dev/null || die "cannot install packages without apt-get; install these yourself: $*"
    [[ $EUID == 0 ]] || command -v sudo >/dev/null || die "cannot install packages without root or sudo; install these yourself: $*"
    update_lists
    step "apt-$1" "installed $*" apt_install "$@"
}

# Adds the missing packages of the engine and its client to `packages`.
add_engine_packages() {
    local package
    if ! command -v dockerd >/dev/null; then
        packages+=(docker.io iptables mmdebstrap debian-archive-keyring)
        # Only a recommended package, but no container starts without it if the kernel enforces AppArmor.
        ! grep -qs Y /sys/module/apparmor/parameters/enabled || packages+=(apparmor)
    fi
    ! command -v docker >/dev/null || return 0
    # Since Debian 13 docker.io only recommends the client; before, and on Ubuntu, it contains it.
    for package in docker-cli docker-buildx; do
        if is_available "$package"; then packages+=("$package"); fi
    done
}
