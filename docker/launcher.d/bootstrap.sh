# shellcheck shell=bash
# Part of the launcher `ordeal`: what it does while Java cannot be asked, because the JDK or the jars are missing.

# describes_running_cluster FOLDER NAME: whether NAME is such an environment, as a path or a name.
describes_running_cluster() {
  local file
  for file in "$2" "$1"/{,environments/}"$2"{,.yaml,.yml}; do
    if [ -f "$file" ] && grep -Eqs '^(existing|kubernetes):' -- "$file"; then return 0; fi
  done
  return 1
}

# is_review ARGUMENTS…: whether the command only reads files or a URL, whatever its other arguments are.
is_review() { [[ ${1:-} == assess && " $* " == *" --plan "* ]]; }

# Approximates the answer of the class CommandNeeds. LauncherTest compares the two.
guess_needs() {
  local argument name needs=containers
  if is_review "$@"; then echo nothing && return; fi
  [ "$1" != adopt ] || [[ " $* " == *" --start "* ]] || needs=nothing
  for argument in "${@:2}"; do
    case $argument in
      --confirm | --confirm=* | kubernetes:*) echo running-cluster && return ;;
      # An assessment of a URL runs on a copy.
      http://* | https://*) [ "$1" = assess ] || { echo running-cluster && return; } ;;
      -h | --help | -V | --version | --from | --from=* | [Ss]imulated | --world=[Ss]imulated) needs=nothing ;;
    esac
    if describes_running_cluster . "${argument#--environment=}"; then echo running-cluster && return; fi
    if [[ $1 == assess && -f $argument ]] && grep -qs '^apiVersion:.*postgresql\.cnpg\.io/' -- "$argument"; then needs=nothing; fi
    # The option overrides the environment of a scenario.
    if [[ -f $argument && " $* " != *" --environment"* ]]; then
      name=$(sed -n "s/^environment: *[\"']\{0,1\}\([^\"'#]*[^\"'# ]\).*/\1/p" <"$argument")
      if describes_running_cluster "$(dirname -- "$argument")" "$name"; then echo running-cluster && return; fi
    fi
  done
  echo $needs
}

# Reports a missing file immediately, instead of after minutes of building and setup.
require_files() {
  local file
  case "${1:-}" in run | trials | compare | certify) ;; *) return 0 ;; esac
  for file in "${@:2}"; do
    case $file in
      -* | *,*) ;;
      *.yaml | *.yml)
        [ -e "$file" ] || [ -e "$home/scenarios/library/$file" ] || { echo "$file:1:1: there is no such file" >&2 && exit 2; }
        ;;
    esac
  done
}

# Provides `jdk` and current jars, or runs the command in Ordeal's image, which has both.
bootstrap() {
  local needs building=
  needs=$(needs_of guess_needs "$@")
  if is_for_engine_host "$needs"; then
    if [ -z "$jdk" ] || [ -n "${ORDEAL_IMAGE:-}" ]; then run_on_engine_host "$@"; fi
  elif [ "$needs" = running-cluster ] && [ -z "$jdk" ]; then
    use_image_files
  elif lacks_setup "$needs" "${1:-}"; then
    require_files "$@"
    if [ -n "$jdk" ]; then
      # Neither the jars nor the agent's Java runtime depend on the images.
      { build; "$home/docker/reference-image" --java || true; } &
      building=$!
    fi
    set_up
    [ -z "$building" ] || wait "$building" || exit 4
  fi
  [ -n "$jdk" ] || jdk=$(find_java) || fail 4 "could not find JDK 25 or later; install it, or set JAVA_HOME"
  if is_stale; then build; fi
}
