# shellcheck shell=bash
# The part of docker/setup that installs packages of the distribution.

as_root() {
    if [[ $EUID == 0 ]]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        die "'$*' needs root or sudo"
    fi
}

lists_updated=

# Once, before the first question: a new machine or container has no package lists.
update_lists() {
    [[ -z $lists_updated ]] || return 0
    lists_updated=1
    # A third party's broken repository must not stop us: what we install comes from the distribution.
    as_root apt-get -q update >.cache/log/apt-update.log 2>&1 || say "apt-get update failed; see $here/.cache/log/apt-update.log"
}

is_available() {
    command -v apt-get >/dev/null && { [[ $EUID == 0 ]] || command -v sudo >/dev/null; } || return 1
    update_lists
    [[ -n $(apt-cache show "$1" 2>/dev/null) ]]
}

apt_install() { as_root env DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install "$@"; }

install_packages() {
    (($# > 0)) || return 0
    command -v apt-get >/dev/null || die "install these packages first: $* (done automatically only on Debian and Ubuntu)"
    [[ $EUID == 0 ]] || command -v sudo >/dev/null || die "install these packages first: $* (done automatically only with root or sudo)"
    update_lists
    step "apt-$1" "installed $*" apt_install "$@"
}

# Adds to `packages` what is missing of the engine and its client.
add_engine_packages() {
    local package
    if ! command -v dockerd >/dev/null; then
        packages+=(docker.io iptables mmdebstrap debian-archive-keyring)
        # Only recommended, but no container starts without it where the kernel enforces AppArmor.
        ! grep -qs Y /sys/module/apparmor/parameters/enabled || packages+=(apparmor)
    fi
    ! command -v docker >/dev/null || return 0
    # Since Debian 13 docker.io only recommends the client; before, and on Ubuntu, it contains it.
    for package in docker-cli docker-buildx; do
        if is_available "$package"; then packages+=("$package"); fi
    done
}
