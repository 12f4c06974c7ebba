package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.probes.RuntimeSocket;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("container")
@Tag("full")
class NextTrialIT {
  @Test
  void a_trial_starts_with_an_empty_proxy() throws IOException {
    try (var started = new Started(Plans.named("next-trial"))) {
      NodeName name = started.environment.plan().proxyNames().getFirst();
      String address = started.environment.containers().addresses().of(name);
      var proxy = new RuntimeSocket(address);
      String firstStart = started.member(name).startedAt();
      Started.eventually(() -> !proxy.mayHaveClients(Started.LIMIT));
      started.environment.prepareNextTrial();
      assertThat(started.member(name).startedAt()).isEqualTo(firstStart);

      try (var _ = new Socket(address, 5000)) {
        Started.eventually(() -> proxy.mayHaveClients(Started.LIMIT));
        started.environment.prepareNextTrial();
        assertThat(started.member(name).startedAt()).isNotEqualTo(firstStart);
      }
    }
  }
}
