package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.require;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a certificate that states what was tested: world, agent, versions and files.
 *
 * @param world {@code containers} or {@code simulated}
 * @param agent the agent with its times: {@code patroni:20/1/3}
 * @param agentTimingSeconds {@code ttl}, {@code loop_wait}, {@code retry_timeout}
 * @param versions of server, agent, store, proxy and Ordeal, as in {@code run.json}
 * @param files scenarios, environment, configuration and objectives, with their text
 */
public record Tested(
    String world,
    String agent,
    SortedMap<String, Double> agentTimingSeconds,
    SortedMap<String, String> versions,
    List<TestedFile> files) {
  public Tested {
    agentTimingSeconds = new TreeMap<>(agentTimingSeconds);
    versions = new TreeMap<>(versions);
    files = List.copyOf(files);
    require(!files.isEmpty(), "a certificate needs the texts of the tested files");
  }

  @JsonIgnore
  public boolean isSimulated() {
    return world.equals("simulated");
  }
}
