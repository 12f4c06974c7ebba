package dev.ordeal.simulation.consul;

import dev.ordeal.environment.Link;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection that carries all calls of one process to one server; it is opened on demand. A
 * call has no time limit: at a silent server it waits until a keep-alive message goes unanswered,
 * and it may be delivered long after its caller has given up.
 */
final class ServerConnection {
  private static final long DIAL_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long KEEP_ALIVE_ANSWER_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int MESSAGE_BYTES = 300;

  private final SimulatedWorld world;
  private final Network network;
  private final OsProcess process;
  private final Link link;
  private final List<Call> calls = new ArrayList<>();
  private @Nullable ConnectionAttempt dialing;
  private @Nullable Connection connection;

  /** Compared by identity, since equal requests may be under way. */
  private static final class Call {
    final Request request;
    final Consumer<ConsulResponse> answer;

    Call(Request request, Consumer<ConsulResponse> answer) {
      this.request = request;
      this.answer = answer;
    }
  }

  ServerConnection(SimulatedWorld world, Network network, OsProcess process, Link link) {
    this.world = world;
    this.network = network;
    this.process = process;
    this.link = link;
  }

  void call(Request request, Consumer<ConsulResponse> answer) {
    var call = new Call(request, answer);
    calls.add(call);
    if (connection != null) {
      send(connection, call);
    } else if (dialing == null) {
      dial();
    }
  }

  private void dial() {
    ConnectionAttempt attempt =
        network.connect(process, link, this::opened, () -> dialFailed("connection refused"));
    dialing = attempt;
    after(
        DIAL_NANOS,
        () -> {
          if (attempt.equals(dialing)) {
            attempt.giveUp();
            dialFailed("i/o timeout");
          }
        });
  }

  private void dialFailed(String why) {
    dialing = null;
    fail(
        new ConsulResponse.Failed(
            "rpc error getting client: failed to get conn: dial tcp %s:%s: %s"
                .formatted(link.destination(), link.port(), why)));
  }

  private void opened(Connection opened) {
    dialing = null;
    connection = opened;
    opened.whenLostByClient(this::lost);
    calls.forEach(call -> send(opened, call));
    after(KEEP_ALIVE_NANOS, () -> keepAlive(opened));
  }

  private void send(Connection used, Call call) {
    used.request(
        MESSAGE_BYTES,
        () ->
            used.service(ConsulServer.class)
                .handle(
                    call.request,
                    response ->
                        used.answer(
                            MESSAGE_BYTES,
                            () -> {
                              calls.remove(call);
                              call.answer.accept(response);
                            })));
  }

  private void keepAlive(Connection used) {
    boolean[] answered = {false};
    used.request(MESSAGE_BYTES, () -> used.answer(MESSAGE_BYTES, () -> answered[0] = true));
    after(
        KEEP_ALIVE_ANSWER_NANOS,
        () -> {
          if (answered[0]) {
            after(KEEP_ALIVE_NANOS - KEEP_ALIVE_ANSWER_NANOS, () -> keepAlive(used));
          } else if (used.isOpenAtClient()) {
            used.closeByClient();
            lost();
          }
        });
  }

  private void lost() {
    connection = null;
    fail(ConsulResponse.CONNECTION_LOST);
  }

  private void fail(ConsulResponse failure) {
    List<Call> failed = List.copyOf(calls);
    calls.clear();
    failed.forEach(call -> call.answer.accept(failure));
  }

  private void after(long nanos, Runnable work) {
    world.after(nanos, () -> process.handle(work));
  }
}
