package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.live.discovery.ServiceState;
import dev.ordeal.live.discovery.SurveyedServices;
import dev.ordeal.live.inspection.AdmittedAddress;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.LoginSearch;
import dev.ordeal.live.inspection.RunningService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A copy of a Compose project in which no service is a member: isolated like any other, but without
 * links. Another thread may close it at any time.
 */
public final class SurveyCopy implements SurveyedServices {
  /** How long {@link #close} waits for the calls that may still create containers. */
  private static final Duration ABANDON_LIMIT = Duration.ofSeconds(20);

  private static final Pattern ERROR =
      Pattern.compile("(?i)error|fatal|alert|panic|exception|fail");

  private final ComposeProject project;
  private final EnvironmentPlan plan;

  /** Shared by everything that may create a container, so that none appears after the removal. */
  private final ReentrantReadWriteLock creating = new ReentrantReadWriteLock();

  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private volatile @Nullable Running running;
  private volatile boolean closed;

  private record Running(CopyContainers containers, ServiceStates states, Inspector inspector) {}

  /**
   * @param logins their passwords are masked in messages
   */
  public SurveyCopy(ComposeProject project, ComposePlan.Logins logins, int diskMegabytes) {
    this.project = project;
    var compose =
        new ComposePlan(
            project.files(),
            project.profiles(),
            project.variables(),
            new TreeMap<>(),
            Optional.empty(),
            logins,
            Optional.empty(),
            true,
            List.of());
    plan =
        new EnvironmentPlan(
            "survey",
            List.of(),
            new Replication(Replication.Mode.ASYNCHRONOUS, 0, 0),
            new StorePlan(List.of(), Duration.ZERO, Duration.ZERO, false),
            new ClientRoute.Direct(),
            AgentPlan.usual(AgentPlan.Kind.OTHER),
            new TreeMap<>(),
            diskMegabytes,
            false,
            Optional.of(compose),
            Images.configured(),
            ConnectionSecurity.NONE,
            Optional.empty());
  }

  @Override
  public void start(Duration limit) {
    CopyContainers containers = whileOpen(() -> create(limit));
    Thread.ofVirtual()
        .name("start of the services")
        .start(() -> {
          try {
            started.complete(
                whileOpen(() -> {
                  containers.startMembers(limit);
                  return true;
                }));
          } catch (RuntimeException e) {
            started.completeExceptionally(e);
          }
        });
  }

  private CopyContainers create(Duration limit) {
    String image = plan.images().toxiproxy();
    MemberReach.require(image);
    ContainerEngine engine = ContainerEngine.connect();
    // Fails if the image is missing.
    engine.versions(image);
    JsonNode original = original();
    var containers =
        new CopyContainers(engine, plan, ContainerNames.unique(plan.name()), this::checkOpen);
    running =
        new Running(
            containers,
            new ServiceStates(engine, containers, original),
            new Inspector(engine, containers.id(), image));
    containers.startFoundation(limit);
    containers.createMembers();
    return containers;
  }

  private JsonNode original() {
    try {
      return project.read().root();
    } catch (ComposeFailed e) {
      throw new UnsupportedProject(
          ComposePlaces.in(project).of(e), String.valueOf(e.getMessage()), "");
    }
  }

  private <T> T whileOpen(Supplier<T> work) {
    creating.readLock().lock();
    try {
      checkOpen();
      return work.get();
    } finally {
      creating.readLock().unlock();
    }
  }

  private void checkOpen() {
    if (closed) {
      throw new EnvironmentFailed("the survey was interrupted");
    }
  }

  @Override
  public boolean hasStarted() {
    checkOpen();
    if (started.isCompletedExceptionally()) {
      Throwable failure = started.exceptionNow();
      throw failure instanceof EnvironmentFailed failed
          ? running().containers().explained(failed)
          : new EnvironmentFailed("could not start the services of the copy: " + failure, failure);
    }
    return started.isDone();
  }

  @Override
  public List<ServiceState> states() {
    return whileOpen(() -> running().states().all());
  }

  @Override
  public SortedMap<String, RunningService> inspect(Predicate<String> wanted) {
    return whileOpen(() -> running().inspector().inspectAll(wanted));
  }

  @Override
  public LoginSearch.Outcome fromAdmittedAddress(
      String service, int port, Supplier<LoginSearch.Outcome> search) {
    LoginSearch.Outcome first = search.get();
    if (!AdmittedAddress.isNeeded(first)) {
      return first;
    }
    var server = new AdmittedAddress.Server(running().containers().networkOwnerOf(service), port);
    List<String> candidates =
        states().stream()
            .filter(state -> !state.service().equals(service))
            .flatMap(state -> state.definition().addresses().stream())
            .toList();
    return new AdmittedAddress(List.of(server), List.of(), candidates).search(first, search);
  }

  @Override
  public void hide(FoundLogins found) {
    running().containers().mask().add(found);
  }

  @Override
  public String masked(String text) {
    return running().containers().mask().apply(text);
  }

  @Override
  public Optional<String> lastError(String service) {
    List<String> lines =
        Stream.ofNullable(running().states().containers().get(service))
            .flatMap(container -> running().containers().lastLines(container).stream())
            .toList()
            .reversed();
    return lines.stream()
        .filter(ERROR.asPredicate())
        .findFirst()
        .or(() -> lines.stream().findFirst().filter(_ -> !runs(service)));
  }

  private boolean runs(String service) {
    return states().stream().anyMatch(state -> state.service().equals(service) && state.runs());
  }

  @Override
  public UnsupportedProject refusal(Optional<String> service, String reason, String hint) {
    ComposePlaces places = ComposePlaces.in(project);
    return new UnsupportedProject(
        service.map(name -> places.of("services", name)).orElseGet(() -> places.of("services")),
        masked(reason),
        hint);
  }

  private Running running() {
    Running current = running;
    if (current == null) {
      checkOpen();
      throw new IllegalStateException("the copy is not running");
    }
    return current;
  }

  /** Removes the copy. A second call returns when the first has done so. */
  @Override
  public synchronized void close() {
    closed = true;
    boolean locked = awaitCalls();
    try {
      Running current = running;
      running = null;
      if (current != null) {
        Waiting.during("the copy to be removed", current.containers()::remove);
      }
    } finally {
      if (locked) {
        creating.writeLock().unlock();
      }
    }
  }

  private boolean awaitCalls() {
    try {
      return creating.writeLock().tryLock(ABANDON_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
