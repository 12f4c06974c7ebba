# shellcheck shell=bash
# Part of the launcher `ordeal`: the class path and the options of the JVM.

# In a container, ORDEAL_HOME and ORDEAL_USER_HOME are the caller's paths (docker/ordeal/in-container).
common=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  -Djava.awt.headless=true -Dslf4j.internal.verbosity=ERROR -Djdk.trackAllThreads=false -XX:+UseSerialGC
  -Dpicocli.disable.closures=true -Dordeal.home="${ORDEAL_HOME:-$home}")
[ -z "${ORDEAL_USER_HOME:-}" ] || common+=(-Duser.home="$ORDEAL_USER_HOME")

# Prints the class path. The startup cache cannot hold picocli's classes, which are compiled for Java 5. Its jar
# comes first, so that each of them is not searched in a hundred others.
class_path() {
  printf '%s:' "${lib%/lib}/*" "$lib"/picocli-[0-9]*.jar
  printf '%s' "$lib/*"
}

# Prints the available memory in MB: the smallest of the physical memory and the cgroup limits.
memory() {
  local own groups
  groups=$(sed -n 's/^0:://p; s/^[0-9]*:memory://p' /proc/self/cgroup 2>/dev/null || true)
  {
    awk '$1 == "MemTotal:" { printf "%.0f\n", $2 * 1024 }' /proc/meminfo
    for own in '' $groups; do
      cat "/sys/fs/cgroup$own/memory.max" "/sys/fs/cgroup/memory$own/memory.limit_in_bytes" || true
    done
  } 2>/dev/null | grep -x '[0-9]*' | sort -n | awk 'NR == 1 { printf "%d", $1 / 1048576 }'
}

# young_generation MEGABYTES: prints the option for a young generation that holds the first minute of a run,
# so that no garbage collection pauses clients and sensors during an outage. In simulation it keeps
# collections rare, since each one copies the state of the current run. The heap is a quarter of the memory;
# if the size exceeds half of that, the JVM's default applies.
young_generation() {
  local has
  has=$(memory)
  [ "${has:-0}" -lt $(($1 * 8)) ] || printf -- '-Xmn%sm' "$1"
}

# choose_options NEEDS COMMAND: sets `options` to those of the JVM for a command.
choose_options() {
  local pages=/sys/kernel/mm/transparent_hugepage/enabled
  # With real servers Ordeal is mostly idle, and the optimizing compiler would only take CPU time from the nodes.
  # Most methods run too rarely to repay even the quick compiler, which would be busiest during an outage.
  # Use more carrier threads than CPUs, so that a burst of logins does not delay the sensors.
  local sensing=(-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4 -XX:MetaspaceSize=96m
    -XX:ReservedCodeCacheSize=128m -Djdk.virtualThreadScheduler.parallelism=8)
  case $1:$2 in
    containers:*) options=("${sensing[@]}" $(young_generation 512)) ;;
    # A collection copies all new sessions. In a large generation, that stops the sensors for over a second.
    containers-with-idle-clients:*) options=("${sensing[@]}" -Xmn32m) ;;
    running-cluster:*) options=("${sensing[@]}" $(young_generation 64)) ;;
    # These end before most of their code is worth compiling.
    *:list | *:validate | *:schema | *:completion | *:help | *:-* | *:)
      options=(-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5 -XX:-UsePerfData)
      ;;
    *)
      options=($(young_generation 640))
      # The objects of a simulation are scattered over the heap; transparent huge pages make them faster to access.
      [ ! -r $pages ] || grep -qs '\[never\]' $pages || options+=(-XX:+UseTransparentHugePages)
      # A simulation runs one task at a time, but `explore` runs one on each CPU.
      [ "$2" = explore ] || options+=(-Djdk.virtualThreadScheduler.parallelism=1)
      # One run, or the few that a certification keeps, end before the optimizing compiler pays off.
      case $2 in run | replay | show | verify | merge) options+=(-XX:TieredStopAtLevel=1) ;; esac
      ;;
  esac
  # At its original address, the cache is mapped without being rewritten.
  [ ! -s "$cache" ] ||
    options+=(-XX:AOTCache="$cache" '-Xlog:aot*=off' -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
  options+=("${common[@]}" -cp "$(class_path)")
}
