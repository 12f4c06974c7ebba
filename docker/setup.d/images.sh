# shellcheck shell=bash
# What docker/setup, docker/store-image and docker/version-image share for building images.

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

is_current() { [[ $(docker image inspect --format '{{index .Config.Labels "dev.ordeal.inputs"}}' "$1" 2>/dev/null) == "$2" ]]; }

# build IMAGE 'PARENT…' 'DOCKERFILE FILE…' [OPTION…]: builds an image if it is missing or out of date.
build() {
    local image=$1 unlabelled=${1%:*}:stage-$$ parents files wanted
    read -ra parents <<<"$2"
    read -ra files <<<"$3"
    shift 3
    if [[ ${parents[0]} == ordeal/base:local ]] && ! docker image inspect "${parents[@]}" >/dev/null 2>&1; then ./setup --images-only; fi
    # By their layers: docker/setup relabels all its images when one of them changes.
    wanted=$({ docker image inspect --format '{{.RootFS.Layers}}' "${parents[@]}" && echo "$*" && cat "${files[@]}"; } | hash_of)
    ! is_current "$image" "$wanted" || return 0
    exec 9<"${files[0]}"
    ./take-turns "building the image $image" <&9
    if ! is_current "$image" "$wanted"; then
        echo "building $image"
        set -- --network host --force-rm --file "${files[0]}" "$@"
        if [[ ${files[0]} == */Dockerfile ]]; then
            archive "${files[@]}" | ./build --tag "$unlabelled" "$@" -
            label_versions "$unlabelled" "$image" --label "dev.ordeal.inputs=$wanted"
        else
            archive "${files[@]}" | ./build --tag "$image" --label "dev.ordeal.inputs=$wanted" "$@" -
        fi
    fi
    exec 9<&-
}
