package dev.ordeal.live.store;

import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The metrics of a store member, as lines of a name and a number. */
public record Metrics(String text) {
  /** For one request. */
  public static final Duration LIMIT = Duration.ofSeconds(1);

  /** Requests a page in Prometheus's text format. */
  public static Metrics read(HttpService member, String path) throws IOException {
    return new Metrics(member.getAndClose(path, Optional.empty(), LIMIT).body());
  }

  /** Empty if the member does not report it. */
  public Optional<Double> find(String name) {
    return text.lines()
        .map(line -> line.split("\\s+", -1))
        .filter(words -> words.length == 2 && words[0].equals(name))
        .map(words -> Double.parseDouble(words[1]))
        .findFirst();
  }

  /**
   * @throws IOException if the member does not report it
   */
  public double value(String name) throws IOException {
    return find(name)
        .orElseThrow(() -> new IOException("the store does not report the metric " + name));
  }
}
