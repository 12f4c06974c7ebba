package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.kubernetes.JobMessage.Ask.Wish;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The drill as a Job sees it: everything that needs the API server is asked of Ordeal outside. */
final class AskedDrill implements DrillActions, Operations {
  private final JobChannel channel;
  private final KubernetesPlan plan;
  private final JobMessage.Start start;
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Long, CompletableFuture<JobMessage.Reply>> open = new ConcurrentHashMap<>();
  private final CompletableFuture<JobMessage.Reply> lost = new CompletableFuture<>();
  private volatile Optional<String> stopReason = Optional.empty();

  AskedDrill(JobChannel channel, KubernetesPlan plan, JobMessage.Start start) {
    this.channel = channel;
    this.plan = plan;
    this.start = start;
  }

  void answer(JobMessage.Reply reply) {
    Optional.ofNullable(open.remove(reply.number())).ifPresent(waiting -> waiting.complete(reply));
  }

  /** Fails all requests, now and later. */
  void lose() {
    lost.complete(
        new JobMessage.Reply(
            0, true, Optional.of("the connection to Ordeal is lost"), Optional.empty()));
  }

  /** Ordeal limits each of its waits, and is lost if it falls silent. */
  private JobMessage.Reply ask(Wish wish, Optional<FaultOrder> order) throws IOException {
    long number = numbers.incrementAndGet();
    var answer = new CompletableFuture<JobMessage.Reply>();
    open.put(number, answer);
    channel.send(new JobMessage.Ask(number, wish, order));
    JobMessage.Reply reply = answer.applyToEither(lost, first -> first).join();
    if (reply.hasFailed()) {
      throw new IOException(reply.text().orElseThrow());
    }
    return reply;
  }

  @Override
  public List<DrillFault> allowed() {
    return plan.allowed();
  }

  @Override
  public Duration deadline() {
    return start.deadline();
  }

  @Override
  public Duration patience() {
    return start.patience();
  }

  @Override
  public Optional<String> obstacle(Supplier<Optional<String>> ofServers) {
    try {
      return ask(Wish.OBSTACLE, Optional.empty()).text().or(ofServers);
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Caused apply(FaultOrder order) throws IOException {
    return ask(Wish.APPLY, Optional.of(order)).caused().orElseThrow();
  }

  @Override
  public void undo(FaultOrder order) throws IOException {
    ask(Wish.UNDO, Optional.of(order));
  }

  @Override
  public Operations operations(Operations agents) {
    return this;
  }

  @Override
  public Answer perform(Operation operation, Duration limit) {
    FaultOrder order =
        operation instanceof Operation.Switchover(var leader, var candidate)
            ? new FaultOrder(
                DrillFault.SWITCHOVER,
                leader.value(),
                candidate.map(NodeName::value).stream().toList())
            : new FaultOrder(DrillFault.ROLLING_RESTART, "", List.of());
    try {
      return new Answer.OfCommand(true, ask(Wish.PERFORM, Optional.of(order)).text().orElseThrow());
    } catch (IOException e) {
      return new Answer.OfCommand(false, String.valueOf(e.getMessage()));
    }
  }

  @Override
  public String means() {
    return "Kubernetes API";
  }

  @Override
  public void faultRequested() {
    channel.send(new JobMessage.FaultRequested());
  }

  @Override
  public synchronized void stop(String reason) {
    stopReason = stopReason.or(() -> Optional.of(reason));
    channel.send(new JobMessage.Stopped(reason));
  }

  @Override
  public Optional<String> stopReason() {
    return stopReason;
  }
}
