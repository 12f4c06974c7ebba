package dev.ordeal.agent.main;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The parsed command line.
 *
 * @param print whether a valid configuration is printed, passwords included
 * @param dsn libpq's connection string for the server of which a configuration is generated
 * @param configuration a file or a directory; the file to write where one is generated
 */
record Arguments(Action action, boolean print, Optional<String> dsn, Optional<Path> configuration) {
  static final String HELP =
      """
      usage: ordeal-agent [FILE_OR_DIRECTORY]
             ordeal-agent --validate-config [--ignore-listen-port] [--print] [FILE_OR_DIRECTORY]
             ordeal-agent --generate-sample-config [FILE]
             ordeal-agent --generate-config [--dsn DSN] [FILE]
             ordeal-agent --version | --help

      Without a file, the configuration is read from the PATRONI_* environment variables.
        --validate-config         check the configuration; exit with status 1 if it has errors
        -i, --ignore-listen-port  accepted for compatibility with Patroni; ports are never checked
        -p, --print               print the configuration, merged from file and environment
        --generate-sample-config  write a sample configuration to FILE or standard output
        --generate-config         write a configuration for a server running on this machine
        --dsn DSN                 superuser connection to that server, e.g. "host=/tmp user=postgres"
      """;

  enum Action {
    RUN,
    VALIDATE,
    GENERATE,
    GENERATE_SAMPLE,
    HELP,
    VERSION
  }

  /** Invalid arguments; the message says why. */
  static final class UsageError extends Exception {
    private static final long serialVersionUID = 1L;

    UsageError(String message) {
      super(message);
    }
  }

  /** Options may precede or follow the file; after {@code --} every argument is a file. */
  static Arguments of(String... args) throws UsageError {
    Action action = Action.RUN;
    boolean onlyWhenValidating = false;
    boolean print = false;
    boolean options = true;
    Optional<String> dsn = Optional.empty();
    Optional<Path> configuration = Optional.empty();
    for (Iterator<String> rest = List.of(args).iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      if (!options || !argument.startsWith("-")) {
        if (configuration.isPresent()) {
          throw new UsageError(
              "too many arguments: " + argument + "; specify one file or directory");
        }
        configuration = Optional.of(Path.of(argument));
        continue;
      }
      switch (argument) {
        case "--" -> options = false;
        case "--help", "-h" -> {
          return new Arguments(Action.HELP, false, Optional.empty(), Optional.empty());
        }
        case "--version" -> {
          return new Arguments(Action.VERSION, false, Optional.empty(), Optional.empty());
        }
        case "--validate-config" -> action = only(Action.VALIDATE, action);
        case "--generate-config" -> action = only(Action.GENERATE, action);
        case "--generate-sample-config" -> action = only(Action.GENERATE_SAMPLE, action);
        case "--dsn" -> {
          if (!rest.hasNext()) {
            throw new UsageError("--dsn requires a connection string");
          }
          dsn = Optional.of(rest.next());
        }
        case "--ignore-listen-port", "-i" -> onlyWhenValidating = true;
        case "--print", "-p" -> print = true;
        default -> {
          if (!argument.startsWith("--dsn=")) {
            throw new UsageError("unknown option " + argument);
          }
          dsn = Optional.of(argument.substring("--dsn=".length()));
        }
      }
    }
    if (action != Action.VALIDATE && (print || onlyWhenValidating)) {
      throw new UsageError("--ignore-listen-port and --print require --validate-config");
    }
    if (action != Action.GENERATE && dsn.isPresent()) {
      throw new UsageError("--dsn requires --generate-config");
    }
    return new Arguments(action, print, dsn, configuration);
  }

  private static Action only(Action wanted, Action before) throws UsageError {
    if (before != Action.RUN && before != wanted) {
      throw new UsageError(
          "specify only one of --validate-config, --generate-config and --generate-sample-config");
    }
    return wanted;
  }
}
