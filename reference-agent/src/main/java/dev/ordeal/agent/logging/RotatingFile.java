package dev.ordeal.agent.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import dev.ordeal.agent.configuration.LogSection;
import java.io.File;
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
    var trigger =
        // Logback's own size trigger stops checking when the wall clock is set back.
        new TriggeringPolicyBase<ILoggingEvent>() {
          @Override
          public boolean isTriggeringEvent(File current, ILoggingEvent event) {
            return !unlimited && current.length() >= section.fileSize();
          }
        };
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
