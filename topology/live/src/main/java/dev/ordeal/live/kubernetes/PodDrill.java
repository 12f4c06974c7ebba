package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.JournaledDrill;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.world.World;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A drill or an observation on Kubernetes. The journal's entry for tables also stands for the Job
 * that has them.
 */
final class PodDrill extends JournaledDrill {
  final KubernetesPlan plan;
  final JobSettings settings;
  private @Nullable PodCluster cluster;
  private volatile @Nullable Pod observer;
  private volatile boolean hasStoppedOperator;
  private final Set<UndoJournal.Entry> gone = ConcurrentHashMap.newKeySet();

  PodDrill(KubernetesPlan plan, JobSettings settings, UndoJournal journal) {
    super(plan, journal);
    this.plan = plan;
    this.settings = settings;
  }

  /**
   * Connects when it is first needed, since the undo of the user's commands needs no API server.
   */
  synchronized PodCluster cluster() {
    if (cluster == null) {
      cluster = PodCluster.open(plan);
    }
    return cluster;
  }

  @Override
  protected Environment newEnvironment(EnvironmentPlan environment, World world) {
    return new KubernetesEnvironment(environment, this);
  }

  /** Why Kubernetes does not consider the cluster healthy; empty if it does. */
  Optional<String> obstacle() {
    return cluster()
        .obstacle(plan)
        .or(() ->
            settings
                .operator()
                .filter(_ -> hasStoppedOperator)
                .flatMap(name ->
                    new OperatorStopping(cluster().api(), name, settings.limit()).obstacle()));
  }

  AttachedJob startJob(UndoJournal.Entry tables, BooleanSupplier isAbandoned) throws IOException {
    journal.add(tables);
    // A Job creates no table before it has its task.
    gone.add(tables);
    AttachedJob job =
        AttachedJob.start(cluster(), settings, AttachedJob.name(tables.id()), isAbandoned);
    gone.remove(tables);
    observer = job.pod();
    return job;
  }

  /** Notes that a Job has removed its tables. */
  void haveGone(UndoJournal.Entry tables) {
    gone.add(tables);
  }

  /** Undoes what a run has left. The end of the drill reports what fails. */
  void cleanUp() {
    try {
      undoAll(_ -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The Job has checked this too, but only this process has the user's rights. */
  FaultOrder permitted(FaultOrder order) throws IOException {
    if (stopReason().isPresent()) {
      throw new IOException("the drill has ended: " + stopReason().get());
    }
    if (!plan.allowed().contains(order.kind()) || !order.id().matches("[0-9a-f]{12}")) {
      throw new IOException("the environment file does not allow it");
    }
    return order;
  }

  String perform(FaultOrder order) throws IOException {
    return ApiServer.checked(
        () -> new PodOperations(cluster(), plan, settings, this::stopReason).perform(order));
  }

  private PodFault method(DrillFault kind, boolean isBuiltIn, String operator) {
    Supplier<Pod> job = () -> Objects.requireNonNull(observer);
    return isBuiltIn
        ? PodFault.builtIn(kind, cluster(), settings, operator, job)
        : new NodeCommands(this::cluster, settings, kind, job, journal);
  }

  private PodFault method(UndoJournal.Entry entry) {
    return method(entry.fault().orElseThrow(), entry.shipped(), entry.host());
  }

  @Override
  protected UndoJournal.Entry entry(FaultOrder order) throws IOException {
    return ApiServer.checked(() ->
        method(
                order.kind(),
                !settings.own().containsKey(order.kind()),
                settings.operator().orElse(""))
            .entry(order));
  }

  @Override
  protected DrillActions.Caused cause(UndoJournal.Entry fault) throws IOException {
    DrillFault kind = fault.fault().orElseThrow();
    if (kind == DrillFault.DRAIN || kind == DrillFault.STOP_OPERATOR) {
      DeadlineUndo.arm(cluster().api().address, settings, fault, journal.file(fault));
    }
    if (kind == DrillFault.STOP_OPERATOR) {
      hasStoppedOperator = true;
    }
    return ApiServer.checked(() -> method(fault).cause(fault));
  }

  @Override
  protected void end(UndoJournal.Entry fault) throws IOException {
    ApiServer.checked(() -> {
      method(fault).end(fault);
      return fault;
    });
  }

  @Override
  protected void drop(UndoJournal.Entry tables) throws IOException {
    ApiServer.checked(() -> {
      AttachedJob.remove(cluster().api(), AttachedJob.name(tables.id()));
      if (!gone.contains(tables)) {
        dropByJob(tables.id());
      }
      return tables;
    });
  }

  private void dropByJob(String prefix) throws IOException {
    String name = AttachedJob.name(prefix) + "-undo";
    AttachedJob.remove(cluster().api(), name);
    try (var job = AttachedJob.start(cluster(), settings, name, () -> false)) {
      job.channel().send(new JobMessage.DropTables(plan.writes().toString(), prefix));
      while (true) {
        if (job.channel().receive(_ -> {}) instanceof JobMessage.Ended end) {
          if (end.leftover().isPresent()) {
            throw new IOException(end.leftover().get());
          }
          return;
        }
      }
    } finally {
      AttachedJob.remove(cluster().api(), name);
    }
  }

  @Override
  protected synchronized void unlock() throws IOException {
    if (cluster != null) {
      cluster.api().close();
    }
    journal.close();
  }
}
