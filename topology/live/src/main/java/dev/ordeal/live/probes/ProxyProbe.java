package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.evidence.Reach;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A way to find out where one proxy routes its clients. */
@FunctionalInterface
public interface ProxyProbe {
  /** The probe of a proxy whose routing cannot be seen. */
  ProxyProbe NONE = _ -> new ProxyView(Reach.FAILED, List.of());

  ProxyView view(Duration limit);

  /** The counters of each section for clients, by its name; none if the proxy has no statistics. */
  default SortedMap<String, SortedMap<String, Long>> counters(Duration limit) throws IOException {
    return new TreeMap<>();
  }
}
