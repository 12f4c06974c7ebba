package dev.ordeal.agent.main;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The parsed command line (contract, section 1.7).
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

      Without a file the configuration is taken from the variables PATRONI_*.
        --validate-config         say what is wrong with the configuration; ends with 1 if anything is
        -i, --ignore-listen-port  taken for Patroni's sake: no port is tried anyway
        -p, --print               print the configuration of file and variables together
        --generate-sample-config  write a configuration to begin with, into FILE or to the terminal
        --generate-config         the same for a server that runs on this machine
        --dsn DSN                 how to reach it as a superuser: host=/tmp user=postgres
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
  static final class Misused extends Exception {
    private static final long serialVersionUID = 1L;

    Misused(String message) {
      super(message);
    }
  }

  /** Options may precede or follow the file; after {@code --} every argument is a file. */
  static Arguments of(String... words) throws Misused {
    Action action = Action.RUN;
    boolean onlyWhenValidating = false;
    boolean print = false;
    boolean options = true;
    Optional<String> dsn = Optional.empty();
    Optional<Path> configuration = Optional.empty();
    for (Iterator<String> rest = List.of(words).iterator(); rest.hasNext(); ) {
      String word = rest.next();
      if (!options || !word.startsWith("-")) {
        if (configuration.isPresent()) {
          throw new Misused("one file or directory is enough: " + word);
        }
        configuration = Optional.of(Path.of(word));
        continue;
      }
      switch (word) {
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
            throw new Misused("--dsn needs a connection string");
          }
          dsn = Optional.of(rest.next());
        }
        case "--ignore-listen-port", "-i" -> onlyWhenValidating = true;
        case "--print", "-p" -> print = true;
        default -> {
          if (!word.startsWith("--dsn=")) {
            throw new Misused("unknown option " + word);
          }
          dsn = Optional.of(word.substring("--dsn=".length()));
        }
      }
    }
    if (action != Action.VALIDATE && (print || onlyWhenValidating)) {
      throw new Misused("--ignore-listen-port and --print go with --validate-config");
    }
    if (action != Action.GENERATE && dsn.isPresent()) {
      throw new Misused("--dsn goes with --generate-config");
    }
    return new Arguments(action, print, dsn, configuration);
  }

  private static Action only(Action wanted, Action before) throws Misused {
    if (before != Action.RUN && before != wanted) {
      throw new Misused("validate or generate, not both");
    }
    return wanted;
  }
}
