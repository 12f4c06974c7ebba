package dev.ordeal.agent.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes records in a thread of its own, so that a blocked output or a hung disk stops neither the
 * HA loop nor the renewal of the lease. Records that do not fit are dropped and counted.
 */
final class LogQueue extends AsyncAppender {
  /** The heap is small. */
  private static final int LONGEST = 10_000;

  private final AtomicLong dropped = new AtomicLong();

  /**
   * @param size in records; 0 for the maximum
   */
  LogQueue(LoggerContext context, Appender<ILoggingEvent> output, int size) {
    setContext(context);
    setName("queue");
    setQueueSize(size == 0 ? LONGEST : Math.min(size, LONGEST));
    setDiscardingThreshold(0);
    setNeverBlock(true);
    setIncludeCallerData(true);
    addAppender(output);
    start();
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (getRemainingCapacity() == 0) {
      dropped.incrementAndGet();
      return;
    }
    super.append(event);
    long count = getRemainingCapacity() == 0 ? 0 : dropped.getAndSet(0);
    if (count > 0) {
      Logger logger = ((LoggerContext) getContext()).getLogger("patroni");
      String message = count + " log records were dropped because the log was blocked";
      super.append(new LoggingEvent(Logger.FQCN, logger, Level.WARN, message, null, null));
    }
  }
}
