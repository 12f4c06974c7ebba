package dev.ordeal.live.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.OperationKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodEffectsTest {
  private static final long SECOND = 1_000_000_000;
  private final PodEffects effects = new PodEffects();

  @Test
  void writes_of_open_sessions_do_not_hide_that_no_new_one_could_begin() {
    assertThat(withoutEndpoint(10, 190, 180).map(NotedFact::words))
        .get()
        .asString()
        .contains("new sessions in the 180 s without an endpoint");
  }

  @Test
  void an_outage_that_the_clients_have_seen_needs_no_remark() {
    assertThat(withoutEndpoint(10, 190, 11)).isEmpty();
  }

  @Test
  void a_run_that_ends_without_an_endpoint_has_the_remark() {
    writeWithoutEndpoint(10, 39);

    assertThat(effects.after(new Event.RunEnded(40 * SECOND, true, "")).map(NotedFact::words))
        .get()
        .asString()
        .contains("new sessions in the 30 s without an endpoint");
  }

  private Optional<NotedFact> withoutEndpoint(long from, long to, long lastWrite) {
    writeWithoutEndpoint(from, lastWrite);
    return effects.after(
        new Event.KubernetesChange(to * SECOND, Aspect.ENDPOINTS, "shop", List.of("shop-2"), ""));
  }

  private void writeWithoutEndpoint(long from, long lastWrite) {
    effects.after(
        new Event.KubernetesChange(from * SECOND, Aspect.ENDPOINTS, "shop", List.of(), ""));
    effects.after(
        new Event.ClientOperation(
            lastWrite * SECOND,
            1,
            "w",
            "s",
            Event.PRIMARY,
            OperationKind.APPEND,
            0,
            0,
            ClientOutcome.OK,
            "w",
            Optional.of(1L),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }
}
