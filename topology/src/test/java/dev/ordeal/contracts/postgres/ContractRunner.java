package dev.ordeal.contracts.postgres;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs the contract on {@link RealServers} inside a container, two tests at a time. Writes a line
 * {@code test NAME} for each test, followed by its indented failure, into a file, since servers and
 * tools share the standard output.
 */
public final class ContractRunner {
  static final String TEST = "test ";
  static final String INDENT = "  ";
  private static final int LANES = 2;

  private final Queue<Method> remaining;

  private final Path report;

  private ContractRunner(Path report, String names) {
    this.remaining = new ArrayDeque<>(tests(names));
    this.report = report;
  }

  /**
   * The tests of the contract and those only for real servers, sorted by name.
   *
   * @param names a regular expression that is found in {@code Interface#method}
   */
  static List<Method> tests(String names) {
    Predicate<String> chosen = Pattern.compile(names).asPredicate();
    return Stream.of(RealServers.class.getMethods())
        .filter(method -> method.isAnnotationPresent(Test.class))
        .filter(method ->
            chosen.test(method.getDeclaringClass().getSimpleName() + "#" + method.getName()))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
  }

  /**
   * @param arguments an empty directory for data, the template data directory, the file with the
   *     passwords of its roles, the report file to write, and the names of the tests
   */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    Path template = Path.of(arguments[1]);
    Map<String, String> passwords = passwords(Path.of(arguments[2]));
    ContractRunner runner = new ContractRunner(Path.of(arguments[3]), arguments[4]);
    try (var lanes = java.util.concurrent.Executors.newFixedThreadPool(LANES)) {
      for (int lane = 0; lane < LANES; lane++) {
        Path own = Files.createDirectory(folder.resolve("lane" + lane));
        RealServers servers = new RealServers(own, lane, template, passwords);
        lanes.execute(() -> runner.runOn(servers));
      }
    }
    System.exit(0);
  }

  private void runOn(RealServers servers) {
    for (Method test = next(); test != null; test = next()) {
      write(TEST + test.getName() + "\n" + run(test, servers).indent(INDENT.length()));
    }
  }

  private synchronized @Nullable Method next() {
    return remaining.poll();
  }

  private synchronized void write(String text) {
    try {
      Files.writeString(report, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** The stack trace of a failure; empty for a passed test. */
  private static String run(Method test, RealServers servers) {
    try {
      test.invoke(servers);
      return "";
    } catch (InvocationTargetException e) {
      StringWriter text = new StringWriter();
      Throwable cause = e.getCause() == null ? e : e.getCause();
      cause.printStackTrace(new PrintWriter(text));
      return text.toString();
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  private static Map<String, String> passwords(Path file) throws IOException {
    Map<String, String> passwords = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        passwords.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
    return passwords;
  }
}
