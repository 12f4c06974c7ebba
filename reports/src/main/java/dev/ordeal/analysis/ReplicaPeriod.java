package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A period in which the proxy offered the same replicas for reads, and no fault affected it or
 * them. Of several proxies, clients use the first.
 *
 * @param samples the sessions of each of those replicas, by the instant of the sample
 */
public record ReplicaPeriod(
    SortedSet<String> replicas, NavigableMap<Long, Map<String, Integer>> samples) {
  /** All such periods of a run, in order. */
  public static List<ReplicaPeriod> of(Run run) {
    List<ReplicaPeriod> periods = new ArrayList<>();
    List<String> proxies = run.evidence().run().proxies();
    if (proxies.isEmpty()) {
      return periods;
    }
    String proxy = proxies.getFirst();
    long previous = Long.MIN_VALUE;
    for (var sample : samples(run, proxy).entrySet()) {
      long at = sample.getKey();
      SortedSet<String> up = new TreeSet<>(sample.getValue().keySet());
      boolean continues =
          !periods.isEmpty()
              && periods.getLast().toNs() == previous
              && periods.getLast().replicas.equals(up)
              && !isDisturbed(run, proxy, up, previous, at);
      if (continues) {
        periods.getLast().samples.put(at, sample.getValue());
      } else if (!isDisturbed(run, proxy, up, at, at)) {
        periods.add(new ReplicaPeriod(up, new TreeMap<>(Map.of(at, sample.getValue()))));
      }
      previous = at;
    }
    return periods;
  }

  private static SortedMap<Long, Map<String, Integer>> samples(Run run, String proxy) {
    SortedMap<Long, Map<String, Integer>> samples = new TreeMap<>();
    run.evidence()
        .of(Event.ProxySample.class)
        .filter(line -> line.proxy().equals(proxy) && line.backend().equals(Event.REPLICAS))
        .forEach(line -> {
          Map<String, Integer> up = samples.computeIfAbsent(line.atNs(), _ -> new TreeMap<>());
          if (line.up()) {
            up.put(line.node(), line.sessions());
          }
        });
    run.evidence()
        .of(Event.ProxySilent.class)
        .filter(silent -> silent.proxy().equals(proxy))
        .forEach(silent -> samples.put(silent.atNs(), Map.of()));
    return samples;
  }

  /** A fault on a link between the proxy and a node counts as one of that node. */
  private static boolean isDisturbed(
      Run run, String proxy, Set<String> up, long fromNs, long toNs) {
    List<String> nodes = run.evidence().run().nodes();
    return run.faults().stream()
        .filter(fault -> fault.inForce(fromNs, toNs, 0))
        .anyMatch(fault ->
            up.stream().anyMatch(fault::concerns)
                || (fault.concerns(proxy) && nodes.stream().noneMatch(fault::concerns)));
  }

  public long fromNs() {
    return samples.firstKey();
  }

  public long toNs() {
    return samples.lastKey();
  }
}
