package dev.ordeal.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.fault.Cut;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests with a processing time, and messages without a handler. */
final class RequestProcessingTest {
  private static final Duration WORK = Duration.ofSeconds(1);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  @Test
  void a_request_is_handled_after_its_processing_time_and_later_ones_wait() {
    TwoMachines.play(machines -> {
      var world = machines.world();
      Connection connection = machines.connection();
      Mailbox<String> done = world.mailbox();
      long from = world.nanos();
      connection.request(100, WORK.toNanos(), () -> done.put("worked on"));
      connection.request(100, () -> done.put("next"));
      assertThat(done.take(LIMIT)).contains("worked on");
      assertThat(world.nanos() - from).isBetween(WORK.toNanos(), WORK.toNanos() * 11 / 10);
      assertThat(done.take(LIMIT)).contains("next");
    });
  }

  @Test
  void a_server_that_dies_while_processing_never_handles_the_request_and_its_client_is_notified() {
    TwoMachines.play(machines -> {
      var world = machines.world();
      Connection connection = machines.connection();
      Mailbox<String> events = world.mailbox();
      connection.whenLostByClient(() -> events.put("lost"));
      connection.request(100, WORK.toNanos(), () -> events.put("done"));
      world.sleep(WORK.dividedBy(2));
      machines.server().die();
      assertThat(events.take(LIMIT)).contains("lost");
      assertThat(events.take(LIMIT)).isEmpty();
    });
  }

  @Test
  void a_message_without_a_handler_keeps_its_order_among_requests() {
    TwoMachines.play(machines -> {
      var world = machines.world();
      Connection connection = machines.connection();
      Mailbox<Long> done = world.mailbox();
      connection.request(100, WORK.toNanos(), () -> done.put(world.nanos()));
      long arrival = connection.inform(100).orElseThrow();
      connection.request(100, () -> done.put(world.nanos()));
      assertThat(done.take(LIMIT).orElseThrow()).isLessThanOrEqualTo(arrival);
      assertThat(done.take(LIMIT).orElseThrow()).isGreaterThanOrEqualTo(arrival);
    });
  }

  @Test
  void a_message_without_a_handler_is_not_sent_if_it_cannot_go_at_once() {
    TwoMachines.play(machines -> {
      Connection connection = machines.connection();
      var cut = new Cut(List.of(new Cut.Flow(TwoMachines.LINK, true, false)), Cut.Manner.SILENCE);
      machines.network().cut(cut);
      assertThat(connection.inform(100)).isEmpty();
      machines.network().heal(cut);
      assertThat(connection.inform(100)).isPresent();
      machines.server().freeze();
      assertThat(connection.inform(100)).isEmpty();
      machines.server().thaw();
      connection.closeByClient();
      assertThat(connection.inform(100)).isEmpty();
    });
  }
}
