package dev.ordeal.agent.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  @Test
  void a_blocked_output_delays_no_caller_and_the_loss_is_reported() {
    var context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    var unblocked = new CompletableFuture<Boolean>();
    List<String> written = new CopyOnWriteArrayList<>();
    var output =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            written.add(event.getFormattedMessage());
            unblocked.join();
          }
        };
    output.start();
    Logger logger = context.getLogger("patroni");
    logger.addAppender(new LogQueue(context, output, 2));
    logger.info("a");
    await().until(() -> written.contains("a"));

    assertTimeoutPreemptively(
        Duration.ofSeconds(10), () -> List.of("b", "c", "d", "e").forEach(logger::info));

    unblocked.complete(true);
    await().until(() -> written.contains("c"));
    logger.info("f");
    context.stop();
    await()
        .untilAsserted(() ->
            assertThat(written)
                .containsExactly(
                    "a", "b", "c", "f", "2 log records were dropped because the log was blocked"));
  }
}
