package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LongTable;
import dev.ordeal.evidence.Views;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A period in which the proxy offered the same replicas for reads, and no fault affected it or
 * them. Of several proxies, clients use the first.
 *
 * @param samples in order
 */
public record ReplicaPeriod(SortedSet<String> replicas, List<Sample> samples) {
  /** The sessions of each replica that the proxy offered at an instant. */
  public record Sample(long atNs, Map<String, Integer> sessions) {}

  /** All such periods of a run, in order. */
  public static List<ReplicaPeriod> of(Run run) {
    List<ReplicaPeriod> periods = new ArrayList<>();
    List<String> proxies = run.evidence().run().proxies();
    if (proxies.isEmpty()) {
      return periods;
    }
    String proxy = proxies.getFirst();
    List<Sample> samples = samples(run, proxy);
    int next = 0;
    while (next < samples.size()) {
      int first = next++;
      Sample start = samples.get(first);
      SortedSet<String> up = new TreeSet<>(start.sessions().keySet());
      if (isDisturbed(run, proxy, up, start.atNs(), start.atNs())) {
        continue;
      }
      for (; next < samples.size(); next++) {
        Sample sample = samples.get(next);
        if (!sample.sessions().keySet().equals(up)
            || isDisturbed(run, proxy, up, start.atNs(), sample.atNs())) {
          break;
        }
      }
      periods.add(new ReplicaPeriod(up, samples.subList(first, next)));
    }
    return periods;
  }

  /** The lines of one sample have the same instant. */
  private static List<Sample> samples(Run run, String proxy) {
    List<Event> lines =
        Views.sort(
            Views.<Event>concat(
                Views.filter(
                    run.evidence().list(Event.ProxySample.class),
                    line -> line.proxy().equals(proxy) && line.backend().equals(Event.REPLICAS)),
                Views.filter(
                    run.evidence().list(Event.ProxySilent.class),
                    silent -> silent.proxy().equals(proxy))),
            Event::atNs);
    var bounds = new LongTable(1);
    for (int i = 0; i <= lines.size(); i++) {
      if (i == 0 || i == lines.size() || lines.get(i).atNs() != lines.get(i - 1).atNs()) {
        bounds.add(i);
      }
    }
    return Views.of(
        bounds.size() - 1,
        i -> sample(lines.subList((int) bounds.get(i, 0), (int) bounds.get(i + 1, 0))));
  }

  private static Sample sample(List<Event> lines) {
    Map<String, Integer> up = new TreeMap<>();
    for (Event event : lines) {
      if (!(event instanceof Event.ProxySample line)) {
        up.clear();
      } else if (line.up()) {
        up.put(line.node(), line.sessions());
      }
    }
    return new Sample(lines.getFirst().atNs(), up);
  }

  /** The last sample up to an instant of the period. */
  public Sample upTo(long ns) {
    return samples.get(Views.countUpTo(samples, Sample::atNs, ns) - 1);
  }

  /** The first sample from an instant of the period on. */
  public Sample from(long ns) {
    return samples.get(Views.countUpTo(samples, Sample::atNs, ns - 1));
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
    return samples.getFirst().atNs();
  }

  public long toNs() {
    return samples.getLast().atNs();
  }
}
