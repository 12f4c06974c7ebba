package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.logging.Logger;
import tools.jackson.databind.JsonNode;

/**
 * Decides which services of a Compose project its copy runs, and provides their images. One that
 * cannot be copied, built or started is omitted, unless a member needs it.
 */
final class CopyServices {
  private static final Logger LOG = Logger.getLogger(CopyServices.class.getName());
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(30);

  final JsonNode original;
  private final AllowedProject allowed;
  private final ComposePlaces places;
  private final Set<String> needed;
  private final PasswordMask mask;

  private final Map<String, String> givenUp = new ConcurrentHashMap<>();
  private boolean hasFailedBuild;

  /**
   * Reads the project, pulls its missing images and runs its builds.
   *
   * @param checkAbandoned throws if the start was abandoned
   * @throws UnsupportedProject when the project cannot be copied
   * @throws EnvironmentFailed when a build that it needs has failed
   */
  CopyServices(ContainerEngine engine, ComposePlan compose, Runnable checkAbandoned) {
    places = ComposePlaces.in(compose.project());
    // Repeats the check: tests and scenarios without --environment have not run it.
    var problems = new Problems();
    try {
      original = compose.project().read().root();
      allowed = CopyRequirements.check(engine, compose, original, problems);
    } catch (ComposeFailed e) {
      throw new UnsupportedProject(places.of(e), String.valueOf(e.getMessage()), "");
    }
    if (!problems.isEmpty()) {
      throw new UnsupportedProject(problems.inOrder().getFirst().toString());
    }
    mask = new PasswordMask(compose, model());
    needed = new Dependencies(model()).neededBy(CopyRequirements.memberServices(compose));
    try {
      build(compose, checkAbandoned);
    } catch (UnsupportedProject refusal) {
      throw failure(refusal);
    }
    if (model().path("services").valueStream().allMatch(each -> each.has("network_mode"))) {
      throw failure(
          new UnsupportedProject(
              allowed.omittedServices(places).stream()
                  .findFirst()
                  .map(first -> first + "; no service with a network is left")
                  .orElse(places.of("services") + ": the project has no service with a network")));
    }
  }

  /** A build can fail for reasons outside the project, so what it leaves is not invalid input. */
  EnvironmentFailed failure(EnvironmentFailed refusal) {
    return hasFailedBuild ? new EnvironmentFailed(String.valueOf(refusal.getMessage())) : refusal;
  }

  private void build(ComposePlan compose, Runnable checkAbandoned) {
    var images = new CopyImages(model());
    var up = ComposeUp.of(compose, "ordeal", images.buildProject(), checkAbandoned);
    applyToAll(
        images.toBuild(),
        "its image could not be built",
        some -> {
          String subject = "the image of %s to be built".formatted(String.join(", ", some));
          try {
            Waiting.during(subject, () -> up.build(BUILD_LIMIT, some));
          } catch (ComposeUp.Refused refused) {
            hasFailedBuild |= some.size() == 1;
            throw refused;
          }
        });
    Map<String, String> byImage = new TreeMap<>();
    givenUp.forEach((service, reason) -> byImage.put(images.of(service), reason));
    for (String service : List.copyOf(model().path("services").propertyNames())) {
      String reason = byImage.get(images.of(service));
      if (reason != null) {
        requireUnneeded(service, reason);
        allowed.omit(service, "build", reason);
      }
    }
  }

  /**
   * Calls Compose for {@code services}. If it refuses, calls it for each of them to find those that
   * fail, and gives these up.
   *
   * @param failure what a refusal means for a service
   */
  void applyToAll(List<String> services, String failure, Consumer<List<String>> call) {
    try {
      if (!services.isEmpty()) {
        call.accept(services);
      }
    } catch (ComposeUp.Refused refused) {
      if (services.size() == 1) {
        giveUp(
            services.getFirst(), failure + ": " + mask.apply(String.valueOf(refused.getMessage())));
        return;
      }
      // Compose includes the dependencies of a service, so these go first.
      var dependencies = new Dependencies(model());
      services.stream()
          .sorted(Comparator.comparingInt(each -> dependencies.neededBy(List.of(each)).size()))
          .forEach(service -> applyToAll(List.of(service), failure, call));
    }
  }

  /**
   * The copy goes on without {@code service}, in later trials too.
   *
   * @throws UnsupportedProject if a member needs it
   */
  void giveUp(String service, String reason) {
    requireUnneeded(service, reason);
    givenUp.put(service, reason);
    LOG.warning(
        "%s: service %s is not copied: %s"
            .formatted(places.of("services", service), service, reason));
  }

  private void requireUnneeded(String service, String reason) {
    if (isNeeded(service)) {
      throw new UnsupportedProject(
          places.of("services", service),
          "could not copy service `%s`: %s".formatted(service, reason),
          "check that `docker compose up` works for the project");
    }
  }

  PasswordMask mask() {
    return mask;
  }

  /** What the allow-list leaves of the project, without the services that it cannot have. */
  JsonNode model() {
    return allowed.model();
  }

  /** The services of {@link #model} that were not given up. */
  List<String> running() {
    return model().path("services").propertyNames().stream()
        .filter(service -> !givenUp.containsKey(service))
        .toList();
  }

  /** The members with all that they require. */
  Set<String> needed() {
    return needed;
  }

  boolean isNeeded(String service) {
    return needed.contains(service);
  }

  /** The reason for each service that the copy does not run. */
  SortedMap<String, String> omitted() {
    SortedMap<String, String> omitted = new TreeMap<>(givenUp);
    omitted.putAll(allowed.omitted());
    return omitted;
  }
}
