package dev.ordeal.agent.main;

import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.logging.AgentLogging;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.spi.LocationAwareLogger;

/** Writes the agent's messages to its log, with the file and line of the caller. */
final class ConsoleLog implements AgentMessages {
  private final LocationAwareLogger logger =
      (LocationAwareLogger) LoggerFactory.getLogger("patroni");

  @Override
  public void info(String message) {
    write(LocationAwareLogger.INFO_INT, null, message, null);
  }

  @Override
  public void warning(String message) {
    write(LocationAwareLogger.WARN_INT, null, message, null);
  }

  @Override
  public void error(String message) {
    write(LocationAwareLogger.ERROR_INT, null, message, null);
  }

  /** Logs why the agent cannot continue. */
  void critical(String message) {
    write(LocationAwareLogger.ERROR_INT, AgentLogging.CRITICAL, message, null);
  }

  @Override
  public void internalError(String what, RuntimeException error) {
    write(
        LocationAwareLogger.ERROR_INT,
        null,
        what + " failed with an internal error; please report this as a bug",
        error);
  }

  private void write(int level, @Nullable Marker marker, String text, @Nullable Throwable cause) {
    logger.log(marker, ConsoleLog.class.getName(), level, text, null, cause);
  }
}
