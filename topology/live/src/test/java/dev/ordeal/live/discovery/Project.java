package dev.ordeal.live.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.live.discovery.Forward.Selection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An invented project, which an {@link StartProgress} looks at once a second. */
final class Project {
  private static final int LIMIT_SECONDS = 300;

  private final SortedMap<String, Service> services = new TreeMap<>();
  private final Map<ProxyPort, Sample> samples = new HashMap<>();
  private final StartProgress assessment = new StartProgress();
  boolean allStarted = true;
  int seconds;

  /** The store, and Patroni in the primary {@code east} and the replica {@code west}. */
  static Project ofTwoNodes() {
    return new Project()
        .with(
            Service.store("store"),
            Service.primary("east").patroni(),
            Service.replica("west").patroni());
  }

  /** The same behind the HAProxy {@code door}, with ports for writes, reads and statistics. */
  static Project withHaproxy() {
    return ofTwoNodes().haproxy("door");
  }

  Project haproxy(String name) {
    return with(new Service(name)
            .haproxy(6001, Selection.PRIMARY, "east:5432", "west:5432")
            .haproxy(6002, Selection.REPLICAS, "east:5432", "west:5432")
            .listens(6090, "haproxy", Protocol.STATISTICS))
        .lands(name + ":6001", "east")
        .lands(name + ":6002", "west");
  }

  /** Adds or replaces services. */
  Project with(Service... more) {
    Stream.of(more).forEach(service -> services.put(service.name, service));
    return this;
  }

  Service service(String name) {
    return Optional.ofNullable(services.get(name)).orElseThrow();
  }

  /** {@code service:port}, or {@code service:port:database}. */
  private static ProxyPort port(String text) {
    String[] parts = text.split(":", -1);
    return new ProxyPort(
        parts[0],
        Integer.parseInt(parts[1]),
        parts.length > 2 ? Optional.of(parts[2]) : Optional.empty());
  }

  /** One session on each of {@code servers}; a database {@code x_ro} is {@code x} there. */
  Project lands(String port, String... servers) {
    String requested = port(port).database().orElse("postgres");
    return sample(
        port,
        new Sample(
            Stream.of(servers)
                .map(server ->
                    new Sample.Session(
                        "postgres",
                        requested,
                        requested.replace("_ro", ""),
                        "start of " + server,
                        !service(server).replica))
                .toList(),
            Optional.empty(),
            List.of()));
  }

  /** The connections that the proxy had during the sessions of {@link #lands}. */
  Project through(String port, String... targets) {
    Sample sample = Optional.ofNullable(samples.get(port(port))).orElseThrow();
    return sample(port, new Sample(sample.sessions(), sample.failure(), Service.targets(targets)));
  }

  Project sample(String port, Sample sample) {
    samples.put(port(port), sample);
    return this;
  }

  StartProgress.Outcome look() {
    List<SeenService> alone = services.values().stream().map(Service::seen).toList();
    return assessment.assess(
        alone.stream().map(service -> service.withGuests(alone)).toList(),
        allStarted,
        Duration.ofSeconds(seconds++),
        graph -> {
          assertThat(samples.keySet())
              .as("ports that get sessions")
              .containsAll(graph.candidates());
          Map<ProxyPort, Sample> taken = new HashMap<>(samples);
          taken.keySet().retainAll(graph.candidates());
          return taken;
        });
  }

  /** What is still awaited after looks for {@code duration} seconds. */
  List<String> awaitedAfter(int duration) {
    StartProgress.Outcome outcome = look();
    for (int i = 0; i < duration && outcome instanceof StartProgress.Pending; i++) {
      outcome = look();
    }
    assertThat(outcome).isInstanceOf(StartProgress.Pending.class);
    return ((StartProgress.Pending) outcome)
        .obstacles().stream().map(Obstacle::reason).distinct().toList();
  }

  private StartProgress.Outcome end() {
    StartProgress.Outcome outcome = look();
    while (outcome instanceof StartProgress.Pending && seconds < LIMIT_SECONDS) {
      outcome = look();
    }
    return outcome;
  }

  ObservedProject result() {
    StartProgress.Outcome outcome = end();
    assertThat(outcome).isInstanceOf(StartProgress.Complete.class);
    return ((StartProgress.Complete) outcome).project(Duration.ofSeconds(seconds - 1));
  }

  /** The reason of the refusal. */
  String refusal() {
    StartProgress.Outcome outcome = end();
    assertThat(outcome).isInstanceOf(StartProgress.Refused.class);
    return ((StartProgress.Refused) outcome).obstacle().reason();
  }

  static List<String> names(List<ObservedProject.Member> members) {
    return members.stream().map(ObservedProject.Member::service).toList();
  }
}
