package dev.ordeal.agent.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import dev.ordeal.agent.configuration.LogSection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Configures logging from section {@code log}; may be called again at every reload. The settings
 * apply to the whole process, including libraries that use {@code java.util.logging}.
 */
public final class AgentLogging {
  /** Marks an error as critical, Python's highest level. */
  public static final Marker CRITICAL = MarkerFactory.getMarker("CRITICAL");

  /** Libraries whose DEBUG records would flood the log when the agent logs at DEBUG. */
  private static final List<String> VERBOSE = List.of("io.netty", "io.vertx");

  /** Libraries that warn of every failed call; the agent logs such failures itself, once. */
  private static final List<String> REPEATING = List.of("io.grpc", "io.etcd");

  /** Libraries that log every failed connection even as an error. */
  private static final List<String> ALARMING =
      List.of("org.apache.zookeeper", "org.apache.curator");

  private AgentLogging() {}

  /**
   * Configures logging.
   *
   * @return problems, one line each: if the directory is not writable, the log goes to standard
   *     output
   */
  public static List<String> configure(LogSection section) {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    return configure(
        context, section, output -> new LogQueue(context, output, section.queueSize()));
  }

  /** Writes the queued records, for at most a second, and ends logging. */
  public static void stop() {
    ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
  }

  /**
   * @param before puts something in front of the output
   */
  static List<String> configure(
      LoggerContext context, LogSection section, UnaryOperator<Appender<ILoggingEvent>> before) {
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    PythonLevel level = PythonLevel.named(section.level());
    LayoutBase<ILoggingEvent> layout = layout(context, section, level);
    context.reset();
    root.setLevel(level.level());
    for (String library : VERBOSE) {
      context.getLogger(library).setLevel(atLeast(Level.INFO, level.level()));
    }
    boolean debugging = !level.level().isGreaterOrEqual(Level.INFO);
    for (String library : REPEATING) {
      Level least = debugging ? Level.INFO : Level.ERROR;
      context.getLogger(library).setLevel(atLeast(least, level.level()));
    }
    for (String library : ALARMING) {
      context.getLogger(library).setLevel(debugging ? Level.INFO : Level.OFF);
    }
    section
        .loggers()
        .forEach((name, each) -> context.getLogger(name).setLevel(PythonLevel.named(each).level()));
    Optional<Path> directory = section.directory();
    if (directory.isPresent()) {
      OutputStreamAppender<ILoggingEvent> file =
          new RotatingFile(context, directory.get(), section);
      if (start(context, file, layout, level)) {
        root.addAppender(before.apply(file));
        return List.of();
      }
    }
    var console = new ConsoleAppender<ILoggingEvent>();
    start(context, console, layout, level);
    root.addAppender(before.apply(console));
    return directory
        .map(path ->
            List.of("could not write to log directory " + path + "; logging to standard output"))
        .orElse(List.of());
  }

  private static boolean start(
      LoggerContext context,
      OutputStreamAppender<ILoggingEvent> appender,
      LayoutBase<ILoggingEvent> layout,
      PythonLevel level) {
    appender.setContext(context);
    appender.setName("log");
    var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
    encoder.setContext(context);
    encoder.setCharset(StandardCharsets.UTF_8);
    encoder.setLayout(layout);
    encoder.start();
    appender.setEncoder(encoder);
    if (level == PythonLevel.CRITICAL) {
      var filter = new CriticalFilter();
      filter.start();
      appender.addFilter(filter);
    }
    appender.start();
    return appender.isStarted();
  }

  private static LayoutBase<ILoggingEvent> layout(
      LoggerContext context, LogSection section, PythonLevel level) {
    var attributes =
        new RecordAttributes(
            PythonDate.of(section.dateFormat(), ZoneId.systemDefault()),
            Instant.ofEpochMilli(context.getBirthTime()));
    StackTraces stacks = StackTraces.of(level, PythonLevel.named(section.tracebackLevel()));
    LayoutBase<ILoggingEvent> layout =
        section.json()
            ? new JsonLayout(section.fields(), section.staticFields(), attributes, stacks)
            : new TextLayout(PythonFormat.of(section.format()), attributes, stacks);
    layout.setContext(context);
    layout.start();
    return layout;
  }

  private static Level atLeast(Level least, Level level) {
    return level.isGreaterOrEqual(least) ? level : least;
  }
}
