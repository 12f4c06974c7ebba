package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StoragePlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.live.discovery.ServiceState;
import dev.ordeal.live.discovery.SurveyedServices;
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
import org.jspecify.annotations.Nullable;

/**
 * A copy of a Compose project in which no service is a member: isolated like any other, but without
 * links. Another thread may close it at any time.
 */
public final class SurveyCopy implements AutoCloseable {
  /** How long {@link #close} waits for the calls that may still create containers. */
  private static final Duration ABANDON_LIMIT = Duration.ofSeconds(20);

  private final ComposeProject project;
  private final ComposePlan.Logins logins;
  private final EnvironmentPlan plan;

  /** Shared by everything that may create a container, so that none appears after the removal. */
  private final ReentrantReadWriteLock creating = new ReentrantReadWriteLock();

  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private volatile @Nullable CopyContainers running;
  private volatile boolean closed;

  /**
   * @param draft the plan of a copy; the passwords of its logins are masked in messages
   */
  public SurveyCopy(EnvironmentPlan draft) {
    project = ComposePlan.of(draft).project();
    logins = ComposePlan.of(draft).logins();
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
            StorePlan.usual(StoreKind.DEFAULT, 0),
            new ClientRoute.Direct(),
            AgentPlan.usual(AgentPlan.Kind.OTHER),
            new TreeMap<>(),
            draft.diskMegabytes(),
            false,
            compose,
            Images.configured(),
            ConnectionSecurity.NONE,
            Optional.empty(),
            StoragePlan.USUAL,
            Optional.empty());
  }

  public ComposeProject project() {
    return project;
  }

  /** Those that the draft gives. */
  public ComposePlan.Logins logins() {
    return logins;
  }

  /**
   * Creates the containers, and returns while the services start in the order of their
   * dependencies.
   *
   * @throws UnsupportedProject when the project cannot be copied
   */
  public SurveyedServices start(Duration limit) {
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
    return new RunningCopy(plan, containers) {
      @Override
      public boolean hasStarted() {
        checkOpen();
        if (started.isCompletedExceptionally()) {
          Throwable failure = started.exceptionNow();
          throw failure instanceof EnvironmentFailed failed
              ? containers.explained(failed)
              : new EnvironmentFailed(
                  "could not start the services of the copy: " + failure, failure);
        }
        return started.isDone();
      }

      @Override
      public List<ServiceState> states() {
        return whileOpen(super::states);
      }

      @Override
      public EnvironmentFailed refusal(Optional<String> service, String reason, String hint) {
        return containers.failure(super.refusal(service, reason, hint));
      }

      // Any service may be a member, so each has to be readable.
      @Override
      public SortedMap<String, RunningService> inspect(Predicate<String> wanted) {
        return whileOpen(() -> inspector.inspectAll(wanted));
      }
    };
  }

  private CopyContainers create(Duration limit) {
    String image = plan.images().toxiproxy();
    MemberReach.require(image);
    ContainerEngine engine = ContainerEngine.connect();
    // Fails if the image is missing.
    engine.versions(image);
    var containers =
        new CopyContainers(engine, plan, ContainerNames.unique(plan.name()), this::checkOpen);
    running = containers;
    containers.startFoundation(limit);
    containers.createMembers();
    return containers;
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

  /** Removes the copy. A second call returns when the first has done so. */
  @Override
  public synchronized void close() {
    closed = true;
    boolean locked = awaitCalls();
    try {
      CopyContainers current = running;
      running = null;
      if (current != null) {
        Waiting.during("the copy to be removed", current::remove);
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
