package dev.ordeal.agent.consul;

import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A Consul agent that gives planned answers in their order, and none after the last. It keeps the
 * requests, and the log of the store.
 */
final class PlannedConsul implements ConsulApi, AgentMessages {
  /** Plans no answer to a request. */
  static final Object SILENCE = new Object();

  final World world;
  final List<Object> requests = new ArrayList<>();
  final List<String> log = new ArrayList<>();
  private final Deque<Object> answers = new ArrayDeque<>();

  private PlannedConsul(World world) {
    this.world = world;
  }

  /** Runs {@code test} in virtual time on the store of {@code node1} in cluster {@code orders}. */
  static void run(BiConsumer<PlannedConsul, ConsulStore> test) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var consul = new PlannedConsul(world);
          TaskGroup tasks = world.group("agent");
          test.accept(
              consul,
              new ConsulStore(
                  world, List.of(consul), tasks, "/service", "orders", "node1", consul));
          tasks.kill();
        });
  }

  /** Plans results, {@link ConsulFailure}s or {@link #SILENCE}. */
  void answers(Object... planned) {
    answers.addAll(List.of(planned));
  }

  private Object answer(Object request, Duration limit) throws ConsulFailure {
    requests.add(request);
    Object answer = answers.isEmpty() ? SILENCE : answers.removeFirst();
    if (answer.equals(SILENCE)) {
      world.sleep(limit);
      throw ConsulFailure.unanswered("no answer in time");
    }
    world.sleep(Duration.ofMillis(1));
    if (answer instanceof ConsulFailure failure) {
      throw failure;
    }
    return answer;
  }

  @Override
  public String address() {
    return "http://consul:8500";
  }

  @Override
  public Listing list(String prefix, Consistency consistency, Duration limit) throws ConsulFailure {
    return (Listing) answer(consistency + " " + prefix, limit);
  }

  @Override
  public Listing listAfter(
      String prefix, Consistency consistency, long index, Duration wait, Duration limit)
      throws ConsulFailure {
    return (Listing) answer("after " + index, limit);
  }

  @Override
  public Outcome transact(List<Operation> operations, Duration limit) throws ConsulFailure {
    return (Outcome) answer(operations, limit);
  }

  @Override
  public String createSession(SessionRequest session, Duration limit) throws ConsulFailure {
    return (String) answer(session, limit);
  }

  @Override
  public boolean renewSession(String session, Duration limit) throws ConsulFailure {
    return (Boolean) answer("renew " + session, limit);
  }

  @Override
  public void register(Service service, Duration limit) throws ConsulFailure {
    answer(service, limit);
  }

  @Override
  public void deregister(String serviceId, Duration limit) throws ConsulFailure {
    answer("deregister " + serviceId, limit);
  }

  @Override
  public void close() {}

  @Override
  public void info(String message) {
    log.add(message);
  }

  @Override
  public void warning(String message) {
    log.add("warning: " + message);
  }

  @Override
  public void error(String message) {
    log.add("error: " + message);
  }

  @Override
  public void internalError(String what, RuntimeException error) {
    throw error;
  }
}
