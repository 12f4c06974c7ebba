package dev.ordeal.containers.inspection;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.inspection.InspectedService;
import dev.ordeal.live.inspection.ProcessSnapshot;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Parallel;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Inspects the services of a Compose copy through the engine's API. The first look at a service
 * starts a helper container, which {@link #close} removes; each further look takes one command in
 * it.
 */
public final class Inspector implements AutoCloseable {
  /** The label of containers that are not the user's services; its value is their purpose. */
  public static final String HELPER = "dev.ordeal.helper";

  private static final String SERVICE = "com.docker.compose.service";

  private final ContainerEngine engine;
  private final String copy;
  private final String image;

  /** By the ID of the service's container. */
  private final Map<String, InspectionHelper> helpers = new ConcurrentHashMap<>();

  private final Set<String> relaying = ConcurrentHashMap.newKeySet();

  /**
   * @param copy the value of the label {@link ContainerEngine#LABEL} of the copy's containers
   * @param image Toxiproxy's
   */
  public Inspector(ContainerEngine engine, String copy, String image) {
    this.engine = engine;
    this.copy = copy;
    this.image = image;
  }

  /**
   * Inspects the running services that {@code wanted} accepts, in parallel.
   *
   * @return by their names
   * @throws EnvironmentFailed if a running container cannot be inspected
   */
  public SortedMap<String, RunningService> inspectAll(Predicate<String> wanted) {
    Map<String, EnvironmentFailed> failures = new ConcurrentSkipListMap<>();
    SortedMap<String, RunningService> services = inspectAll(wanted, failures::put);
    if (!failures.isEmpty()) {
      throw failures.values().iterator().next();
    }
    return services;
  }

  /**
   * As {@link #inspectAll(Predicate)}, but leaves out the services that cannot be inspected.
   *
   * @param failed gets each of them, on any thread
   */
  public SortedMap<String, RunningService> inspectAll(
      Predicate<String> wanted, BiConsumer<String, EnvironmentFailed> failed) {
    SortedMap<String, RunningService> services = new ConcurrentSkipListMap<>();
    Parallel.forEach(
        containers().stream().filter(container -> wanted.test(service(container))).toList(),
        container -> {
          try {
            look(container).ifPresent(service -> services.put(service.name(), service));
          } catch (EnvironmentFailed e) {
            failed.accept(service(container), e);
          }
        });
    return services;
  }

  /**
   * Makes something that only a service itself can reach available on one of its ports, until its
   * container ends or this is closed. Does nothing if that is done already, or if the container
   * does not run.
   *
   * @param target the absolute path of a Unix socket, or a loopback address with a port
   */
  public void relay(String service, int port, String target) {
    for (Container container : containers()) {
      if (service(container).equals(service)) {
        relaying.add(container.getId());
        try {
          helpers
              .computeIfAbsent(container.getId(), this::helper)
              .runDetached(List.of("relay", Integer.toString(port), target));
        } catch (DockerException e) {
          // The container has just ended; a connection to the port is refused.
        }
      }
    }
  }

  private List<Container> containers() {
    return engine
        .client()
        .listContainersCmd()
        .withLabelFilter(Map.of(ContainerEngine.LABEL, copy))
        .withStatusFilter(List.of("running"))
        .exec()
        .stream()
        .filter(container -> !container.getLabels().containsKey(HELPER))
        .toList();
  }

  private static String service(Container container) {
    return container.getLabels().getOrDefault(SERVICE, "");
  }

  private Optional<RunningService> look(Container container) {
    String id = container.getId();
    String service = service(container);
    var before = engine.client().inspectContainerCmd(id).exec();
    String[] variables = before.getConfig().getEnv();
    try {
      return Optional.of(
          new InspectedService(
              service,
              id,
              ProcessSnapshot.variables(variables == null ? List.of() : List.of(variables)),
              arguments -> run(service, id, arguments)));
    } catch (EnvironmentFailed e) {
      var now = engine.client().inspectContainerCmd(id).exec().getState();
      boolean ended =
          !"running".equals(now.getStatus())
              || !String.valueOf(now.getStartedAt()).equals(before.getState().getStartedAt());
      if (ended) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private String run(String service, String container, List<String> arguments) {
    try {
      ExecAnswer answer = helpers.computeIfAbsent(container, this::helper).run(arguments);
      if (!answer.ok()) {
        // The output may contain passwords.
        throw new EnvironmentFailed(
            "could not inspect service %s: exit code %d: %s"
                .formatted(service, answer.exitCode(), answer.errors().strip()));
      }
      return answer.output();
    } catch (DockerException | IOException e) {
      throw new EnvironmentFailed(
          "could not inspect service %s: %s"
              .formatted(service, String.valueOf(e.getMessage()).strip()),
          e);
    }
  }

  private InspectionHelper helper(String container) {
    Map<String, String> labels = new LinkedHashMap<>(ContainerEngine.labels(copy));
    labels.put(HELPER, "inspection");
    return new InspectionHelper(engine, container, image, labels);
  }

  /** Removes the helpers that run no relay. A later look starts new ones. */
  public void removeIdleHelpers() {
    remove(helpers.keySet().stream().filter(each -> !relaying.contains(each)).toList());
  }

  @Override
  public void close() {
    remove(List.copyOf(helpers.keySet()));
  }

  private void remove(List<String> containers) {
    Parallel.forEach(
        containers,
        container ->
            Optional.ofNullable(helpers.remove(container)).ifPresent(InspectionHelper::remove));
  }
}
