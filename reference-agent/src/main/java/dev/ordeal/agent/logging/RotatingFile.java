package dev.ordeal.agent.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import dev.ordeal.agent.configuration.LogSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Logback's rotation with Patroni's file names, {@code patroni.log.1} and so on, and file mode. */
final class RotatingFile extends RollingFileAppender<ILoggingEvent> {
  private final Optional<Integer> mode;

  /** The appender is not started and has no layout. */
  RotatingFile(Context context, Path directory, LogSection section) {
    mode = section.mode();
    String file = directory.resolve("patroni.log").toString();
    setFile(file);
    var window = new Window();
    window.setContext(context);
    window.setParent(this);
    window.setFileNamePattern(file + ".%i");
    window.setMaxIndex(Math.max(1, section.files()));
    window.start();
    setRollingPolicy(window);
    // As in Python, the file is never rotated if either limit is 0.
    boolean unlimited = section.files() == 0 || section.fileSize() == 0;
    var trigger = new SizeBasedTriggeringPolicy<ILoggingEvent>();
    trigger.setMaxFileSize(new FileSize(unlimited ? Long.MAX_VALUE : section.fileSize()));
    trigger.setCheckIncrement(new Duration(0));
    trigger.start();
    setTriggeringPolicy(trigger);
  }

  @Override
  public void openFile(String name) throws IOException {
    super.openFile(name);
    if (mode.isPresent()) {
      Files.setAttribute(Path.of(name), "unix:mode", mode.get());
    }
  }

  /** Lifts Logback's limit on the number of files. */
  private static final class Window extends FixedWindowRollingPolicy {
    @Override
    protected int getMaxWindowSize() {
      return Integer.MAX_VALUE - 1;
    }
  }
}
