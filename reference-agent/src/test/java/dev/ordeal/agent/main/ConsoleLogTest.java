package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.read.ListAppender;
import dev.ordeal.agent.logging.AgentLogging;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class ConsoleLogTest {

  /** Operators have alerts on the level CRITICAL. */
  @Test
  void what_keeps_the_agent_from_running_is_critical() {
    Logger logger = (Logger) LoggerFactory.getLogger("patroni");
    ListAppender<ILoggingEvent> captured = new ListAppender<>();
    captured.start();
    logger.addAppender(captured);
    try {
      new ConsoleLog().critical("Can't start");
      new ConsoleLog().error("bootstrap.users is not supported");
    } finally {
      logger.detachAppender(captured);
    }
    assertThat(captured.list.getFirst().getMarkerList()).containsExactly(AgentLogging.CRITICAL);
    assertThat(captured.list.getLast().getMarkerList()).isNull();
  }

  @Test
  void a_record_names_the_file_of_the_caller() {
    Logger logger = (Logger) LoggerFactory.getLogger("patroni");
    List<String> files = new ArrayList<>();
    var captured =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            files.add(event.getCallerData()[0].getFileName());
          }
        };
    captured.start();
    logger.addAppender(captured);
    try {
      var log = new ConsoleLog();
      log.warning("w");
      log.critical("c");
      log.internalError("a cycle", new IllegalStateException("expected by this test"));
    } finally {
      logger.detachAppender(captured);
    }
    assertThat(files).hasSize(3).containsOnly("ConsoleLogTest.java");
  }
}
