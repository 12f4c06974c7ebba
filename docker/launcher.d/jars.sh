# shellcheck shell=bash
# Part of the launcher `ordeal`: builds the jars and the JVM's startup cache, or takes them from Ordeal's image.

lib="$home/scenarios/target/lib"
stamp="$home/target/launcher.stamp"
cache="$home/target/ordeal.aot"

is_stale() {
  # Ordeal's image and archive contain no sources.
  [ -e "$home/pom.xml" ] || return 1
  [ -f "$stamp" ] && [ -d "$lib" ] || return 0
  [ -n "$(find "$home/pom.xml" "$home"/*/pom.xml "$home"/topology/*/pom.xml \
    "$home"/{reference-agent,reports,topology/*,scenarios}/src/main \
    -newer "$stamp" -print | head -n 1)" ]
}

# Switches to the jars and the runtime of Ordeal's image, for a machine without a JDK.
use_image_files() {
  local folder=$home/target/unpacked
  local unusable="the Java runtime of Ordeal's image does not run on this system; install JDK 25, or set JAVA_HOME"
  lib=$folder/scenarios/target/lib stamp=$folder/stamp cache=
  if is_stale; then
    [ "$(uname)" = Linux ] || fail 4 "$unusable"
    engine_answers || fail 4 "this clone has to be built; install JDK 25, start a container engine, or use the release archive"
    "$home/docker/ordeal/unpack" "$folder" || exit 4
  fi
  jdk=$folder/java
  "$jdk/bin/java" -version >/dev/null 2>&1 || fail 4 "$unusable"
}

build() {
  local log="$home/target/launcher-build.log" started=$SECONDS
  exec 9<"$home/pom.xml"
  "$home/docker/take-turns" "building" <&9
  if ! is_stale; then
    exec 9<&-
    return
  fi
  mkdir -p "$home/target"
  echo "ordeal: building (log: $log)" >&2
  touch "$stamp.next"
  if ! (cd "$home" && .mvn/run --batch-mode --quiet -Dfast -Dmaven.test.skip package >"$log" 2>&1); then
    echo "ordeal: the build failed; last lines of $log:" >&2
    tail -n 20 "$log" >&2
    exit 4
  fi
  rehearse >>"$log" 2>&1 || true
  mv "$stamp.next" "$stamp"
  exec 9<&-
  echo "ordeal: built in $((SECONDS - started)) s" >&2
}

# Runs a review and a simulated scenario, and loads the classes for containers, to record the JVM's startup cache.
# It is valid only for the same JVM and jars; without it, startup is merely slower. Method profiles are not
# recorded, because profiles from a single run make long simulations 25 % slower.
rehearse() {
  local runs options
  rm -f "$cache"
  mkdir -p "$home/target"
  runs=$(mktemp -d)
  choose_options nothing rehearse
  "$jdk/bin/java" "${options[@]}" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:AOTCacheOutput="$cache" \
    dev.ordeal.cli.Rehearsal "$home" "$runs"
  rm -rf "$runs"
}
