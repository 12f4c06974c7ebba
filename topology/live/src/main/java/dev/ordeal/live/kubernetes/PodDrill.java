package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.JournaledDrill;
import dev.ordeal.live.existing.OwnTables;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.world.World;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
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
  private @Nullable ApiServer api;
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
  private synchronized ApiServer api() {
    if (api == null) {
      api = new ApiServer(plan.address());
    }
    return api;
  }

  synchronized PodCluster cluster() {
    if (cluster == null) {
      cluster = PodCluster.of(api(), plan);
    }
    return cluster;
  }

  private String server() {
    return api().client.getMasterUrl().toString();
  }

  /** A copy of a cluster has its name and its system identifier, but none of its faults. */
  private void requireSameServer(UndoJournal.Entry entry) throws IOException {
    if (!entry.peers().getLast().equals(server())) {
      throw new IOException(
          "it is at %s, but the context leads to %s".formatted(entry.peers().getLast(), server()));
    }
  }

  UndoJournal.Entry newTables() {
    return UndoJournal.Entry.ofTables(
            OwnTables.newPrefix(!plan.isObserved()), plan.writes().toString())
        .with(server());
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
        ? PodFault.builtIn(kind, cluster(), settings, operator, job, this::stopReason)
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
            .entry(order)
            .with(server()));
  }

  @Override
  protected DrillActions.Caused cause(UndoJournal.Entry fault) throws IOException {
    DrillFault kind = fault.fault().orElseThrow();
    if (DeadlineUndo.ends(kind)) {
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
      DrillFault kind = fault.fault().orElseThrow();
      if (fault.shipped()) {
        requireSameServer(fault);
      }
      if (DeadlineUndo.ends(kind)) {
        // The cluster may have no pod by now.
        DeadlineUndo.end(api(), fault);
      } else {
        method(fault).end(fault);
      }
      return fault;
    });
  }

  @Override
  protected void drop(UndoJournal.Entry tables) throws IOException {
    ApiServer.checked(() -> {
      requireSameServer(tables);
      String name = AttachedJob.name(tables.id());
      AttachedJob.end(api(), name);
      if (!gone.contains(tables)) {
        dropByJob(tables, name + "-undo");
        gone.add(tables);
      }
      AttachedJob.awaitRemoval(api(), name);
      return tables;
    });
  }

  /** A request without an answer may have arrived. */
  @Override
  protected boolean mayStillTakeEffect(IOException failure) {
    return super.mayStillTakeEffect(failure)
        || failure.getCause() instanceof TimeoutException
        || (failure.getCause() instanceof KubernetesClientException request
            && request.getCode() / 100 != 4);
  }

  private void dropByJob(UndoJournal.Entry tables, String name) throws IOException {
    AttachedJob.end(api(), name);
    AttachedJob.awaitRemoval(api(), name);
    try (var job = AttachedJob.start(cluster(), settings, name, () -> false)) {
      job.channel().send(new JobMessage.DropTables(tables.host(), tables.id()));
      while (true) {
        if (job.channel().receive(_ -> {}) instanceof JobMessage.Ended end) {
          if (end.leftover().isPresent()) {
            throw new IOException(end.leftover().get());
          }
          return;
        }
      }
    } finally {
      AttachedJob.end(api(), name);
      AttachedJob.awaitRemoval(api(), name);
    }
  }

  @Override
  protected synchronized void unlock() throws IOException {
    if (api != null) {
      api.close();
    }
    journal.close();
  }
}
