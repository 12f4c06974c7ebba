package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.RemoteEnvironment;
import dev.ordeal.environment.running.RemoteEnvironment.Order;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.promises.Capability;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A cluster on Kubernetes. Each run has a Job of its own, since the primary may be on another node
 * by then.
 */
final class KubernetesEnvironment extends RemoteEnvironment {
  private static final Duration AT_FIRST = Duration.ofSeconds(10);

  /**
   * A kubelet delays the restart of a container that has failed repeatedly, by up to five minutes.
   */
  private static final Duration AFTER_A_RUN = Duration.ofMinutes(6);

  private static final Duration BEFORE_A_FAULT = Duration.ofMinutes(1);

  private final EnvironmentPlan plan;
  private final PodDrill drill;
  private final SortedMap<String, String> versions = new TreeMap<>();
  private Optional<EffectiveSettings.AgentTimes> times = Optional.empty();
  private volatile Optional<String> interruption = Optional.empty();
  private Optional<JobChannel> channel = Optional.empty();

  KubernetesEnvironment(EnvironmentPlan plan, PodDrill drill) {
    this.plan = plan;
    this.drill = drill;
  }

  @Override
  public EnvironmentPlan plan() {
    return plan;
  }

  @Override
  public void run(Order order, Recorder recorder, Runnable started) {
    Duration patience = drill.hasActed() ? AFTER_A_RUN : AT_FIRST;
    if (!drill.plan.isObserved()) {
      Optional<String> obstacle = ApiServer.orRefuse(() -> obstacle(patience));
      if (obstacle.isPresent()) {
        throw new UnsupportedProject(
            "the cluster is not healthy: "
                + obstacle.get()
                + "; no fault starts before that is repaired");
      }
    }
    UndoJournal.Entry tables = drill.newTables();
    try {
      JobMessage.Ended end;
      try (AttachedJob job =
          ApiServer.orRefuse(() -> drill.startJob(tables, () -> interruption.isPresent()))) {
        end = converse(job, order, tables.id(), patience, recorder, started);
      }
      if (end.leftover().isEmpty()) {
        drill.haveGone(tables);
      }
      end.failure()
          .ifPresent(reason -> {
            throw end.isRefusal() ? new UnsupportedProject(reason) : new EnvironmentFailed(reason);
          });
    } finally {
      drill.cleanUp();
    }
  }

  /** Waits for Kubernetes and the operator to consider the cluster healthy. */
  private Optional<String> obstacle(Duration limit) throws IOException {
    PodCluster cluster = drill.cluster();
    cluster.identify(drill.plan);
    if (plan.offers(Capability.SYNCHRONOUS_MODE)
        && cluster.operator().configuration().standbys() == 0) {
      return Optional.of("it replicates asynchronously, unlike the environment file");
    }
    var obstacle = new AtomicReference<>(Optional.<String>empty());
    try (var waiting = Waiting.begin("the cluster to be healthy")) {
      Patience.holds(
          limit,
          () -> {
            Optional<String> found = interruption.or(drill::obstacle);
            obstacle.set(found);
            found.ifPresent(waiting::detail);
            return found.isEmpty() || interruption.isPresent();
          });
    }
    return Objects.requireNonNull(obstacle.get());
  }

  private JobMessage.Ended converse(
      AttachedJob job,
      Order order,
      String prefix,
      Duration patience,
      Recorder recorder,
      Runnable started) {
    PodCluster cluster = drill.cluster();
    List<Pod> pods = ApiServer.orRefuse(cluster::pods);
    if (pods.isEmpty()) {
      throw new UnsupportedProject("the cluster has no pod; try again when it runs");
    }
    // Requests in progress end before their faults are undone.
    try (var requests = Executors.newVirtualThreadPerTaskExecutor();
        var watch = new ClusterWatch(cluster, drill.plan, pods, job.channel()::send)) {
      versions.put("kubernetes", cluster.api().client.getKubernetesVersion().getGitVersion());
      versions.putAll(cluster.operator().versions(pods.getFirst()));
      // The clock of the Job starts with this message, so its JVM must be ready for it.
      job.channel().send(new JobMessage.Alive());
      job.channel().receive(recorder::record);
      job.channel()
          .send(
              new JobMessage.Start(
                  order,
                  plan.name(),
                  prefix,
                  watch.members(),
                  drill.settings.deadline(),
                  patience,
                  recorder.nowNs()));
      connect(Optional.of(job.channel()));
      watch.start();
      while (true) {
        switch (receive(job, recorder)) {
          case JobMessage.Started(var seen, var agent) -> {
            versions.putAll(seen);
            times = agent;
            started.run();
          }
          case JobMessage.Ask ask -> requests.execute(() -> job.channel().send(answer(ask)));
          case JobMessage.FaultRequested() -> drill.faultRequested();
          case JobMessage.Stopped(var reason) -> drill.stop(reason);
          case JobMessage.Ended end -> {
            return end;
          }
          default -> {}
        }
      }
    } catch (IOException e) {
      throw new EnvironmentFailed(job.explain(cluster.api(), e), e);
    } catch (KubernetesClientException e) {
      throw new UnsupportedProject(ApiServer.reason(e));
    } finally {
      connect(Optional.empty());
    }
  }

  /** Without the Job, no request in progress may go on. */
  private JobMessage receive(AttachedJob job, Recorder recorder) throws IOException {
    try {
      return job.channel().receive(recorder::record);
    } catch (IOException e) {
      drill.stop("the Job was lost");
      throw e;
    }
  }

  private JobMessage.Reply answer(JobMessage.Ask ask) {
    try {
      Optional<String> text = Optional.empty();
      Optional<DrillActions.Caused> caused = Optional.empty();
      switch (ask.wish()) {
        case OBSTACLE -> text = ApiServer.checked(() -> obstacle(BEFORE_A_FAULT));
        case APPLY -> caused = Optional.of(drill.apply(drill.permitted(ask.order().orElseThrow())));
        case UNDO -> drill.undo(ask.order().orElseThrow());
        case PERFORM ->
            text = Optional.of(drill.perform(drill.permitted(ask.order().orElseThrow())));
      }
      return new JobMessage.Reply(ask.number(), false, text, caused);
    } catch (IOException | RuntimeException e) {
      return new JobMessage.Reply(
          ask.number(),
          true,
          Optional.of(Objects.requireNonNullElse(e.getMessage(), e.toString())),
          Optional.empty());
    }
  }

  private synchronized void connect(Optional<JobChannel> now) {
    channel = now;
    interruption.ifPresent(this::interrupt);
  }

  @Override
  public synchronized void interrupt(String reason) {
    interruption = Optional.of(reason);
    channel.ifPresent(open -> open.send(new JobMessage.Interrupt(reason)));
  }

  @Override
  public SortedMap<String, String> versions() {
    return versions;
  }

  @Override
  public EffectiveSettings settings() {
    return new EffectiveSettings(times, Optional.empty());
  }

  @Override
  public void close() {}
}
