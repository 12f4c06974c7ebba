package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.probes.RuntimeSocket;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("container")
@Tag("full")
class NextTrialIT {
  @Test
  void a_proxy_is_restarted_only_if_it_keeps_many_sessions() throws IOException {
    try (var started = new Started(Plans.named("next-trial"))) {
      NodeName name = started.environment.plan().proxyNames().getFirst();
      String address = started.environment.containers().addresses().of(name);
      var proxy = new RuntimeSocket(address);
      String firstStart = started.member(name).startedAt();
      List<Socket> clients = new ArrayList<>();
      try {
        clients.add(new Socket(address, 5000));
        Started.eventually(() -> proxy.mayHaveClients(0, Started.LIMIT));
        started.environment.prepareNextTrial();
        assertThat(started.member(name).startedAt()).isEqualTo(firstStart);

        while (clients.size() <= 20) {
          clients.add(new Socket(address, 5000));
        }
        Started.eventually(() -> proxy.mayHaveClients(20, Started.LIMIT));
        started.environment.prepareNextTrial();
        assertThat(started.member(name).startedAt()).isNotEqualTo(firstStart);
      } finally {
        for (Socket client : clients) {
          client.close();
        }
      }
    }
  }
}
