package dev.ordeal.live.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ServingNodesTest {
  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void a_node_that_never_answers_leaves_the_server_unknown() {
    var answer = new CompletableFuture<Optional<Long>>();
    var nodes =
        new ServingNodes(_ -> Optional.empty(), List.of(new NodeName("east")), _ -> answer.join());
    try {
      assertThat(nodes.of(null, 7)).isEmpty();
    } finally {
      answer.complete(Optional.empty());
    }
  }
}
