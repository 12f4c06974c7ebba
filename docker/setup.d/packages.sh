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

permitted=

# require_permission CHANGE…: fails unless the mode of docker/setup, or the user, allows these changes to the
# machine. One answer covers the whole setup.
require_permission() {
    local list answer=
    (($# > 0)) && [[ -z $permitted ]] || return 0
    printf -v list '%s, ' "$@"
    list=${list%, }
    if [[ $mode == --images-only ]]; then
        die "Ordeal needs to $list, which it does only on request; run $here/setup"
    elif [[ $mode == --ask && -t 0 && -t 2 ]]; then
        read -r -t 600 -p "Ordeal needs to $list, as root. Continue? [y/N] " answer || echo >&2
        [[ $answer == [yY] || $answer == [yY][eE][sS] ]] || die "not permitted to $list; do that yourself, or run $here/setup"
    fi
    permitted=1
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
    require_permission "install $*"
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
