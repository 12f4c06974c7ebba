# shellcheck shell=bash
# What docker/setup and docker/store-image share for building images.

# file_of IMAGE PATH: prints a file from an image without starting a container.
file_of() {
    local container
    container=$(docker create --label dev.ordeal "$1" true)
    docker cp "$container:$2" - | tar -xO
    docker rm "$container" >/dev/null
}

hash_of() { sha256sum "$@" | sha256sum | cut -c1-16; }

# archive FILE…: prints a build context. COPY preserves file modes, which depend on the umask of the clone, so
# they are normalized.
archive() { tar --create --mode=u=rwX,go=rX "$@"; }

# label_versions UNLABELLED IMAGE [OPTION…]: renames an image, with a label for each version that it records.
label_versions() {
    local unlabelled=$1 image=$2 versions name version labels=()
    shift 2
    versions=$(file_of "$unlabelled" /etc/ordeal/versions)
    while IFS='=' read -r name version; do
        labels+=(--label "dev.ordeal.version.$name=$version")
    done <<<"$versions"
    ./build --quiet --tag "$image" "${labels[@]}" "$@" - <<<"FROM $unlabelled"
    docker rmi --no-prune "$unlabelled"
}
