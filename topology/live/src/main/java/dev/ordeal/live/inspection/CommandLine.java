package dev.ordeal.live.inspection;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The command line of a process, and the program that it names.
 *
 * @param words the program's own name first; a program may have replaced them with a title
 */
public record CommandLine(List<String> words) {
  /** Programs that decide about a failover. */
  private static final Set<String> AGENTS =
      Set.of("patroni", "pg_autoctl", "repmgrd", "stolon-keeper");

  private static final Set<String> SERVERS = Set.of("postgres", "postmaster");

  /** Options with which the server's program does not run a server. */
  private static final Set<String> NO_SERVER =
      Set.of("--single", "--boot", "--check", "--describe-config", "--version", "-V", "-C");

  /** The options of Python whose value is the next word. */
  private static final Set<String> PYTHON_VALUES = Set.of("-W", "-X");

  /** What the kernel puts in front of a program for another processor. */
  private static final Pattern EMULATOR = Pattern.compile("qemu-\\w+(-static)?|rosetta");

  /** The main classes of a ZooKeeper server. */
  private static final Pattern ZOOKEEPER =
      Pattern.compile(
          "org\\.apache\\.zookeeper\\.server\\.(quorum\\.QuorumPeerMain|ZooKeeperServerMain)");

  public CommandLine {
    words = List.copyOf(words);
  }

  /**
   * The name of the program without its folder; for Python, that of the script or module; {@code
   * zookeeper} for Java that runs such a server.
   */
  public String program() {
    String word = words.isEmpty() ? "" : words.get(programIndex());
    return ZOOKEEPER.matcher(word).matches()
        ? "zookeeper"
        : baseName(word).replaceFirst("\\.py$", "");
  }

  /** The words after the program. */
  public List<String> arguments() {
    return words.isEmpty() ? words : words.subList(programIndex() + 1, words.size());
  }

  /** The value of the last option with one of {@code names}: {@code -f X} or {@code --file=X}. */
  public Optional<String> option(String... names) {
    List<String> arguments = arguments();
    for (int i = arguments.size() - 1; i >= 0; i--) {
      for (String name : names) {
        if (arguments.get(i).equals(name) && i + 1 < arguments.size()) {
          return Optional.of(arguments.get(i + 1));
        }
        if (arguments.get(i).startsWith(name + "=")) {
          return Optional.of(arguments.get(i).substring(name.length() + 1));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether it runs a PostgreSQL server. The server's children have titles instead. */
  public boolean isServer() {
    return SERVERS.contains(program()) && words.stream().noneMatch(NO_SERVER::contains);
  }

  public boolean isAgent() {
    return AGENTS.contains(program());
  }

  private int programIndex() {
    int first = 0;
    if (words.size() > 1 && EMULATOR.matcher(baseName(words.getFirst())).matches()) {
      // The program's path may be followed by its own first word.
      first = words.size() > 2 && baseName(words.get(1)).equals(baseName(words.get(2))) ? 2 : 1;
    }
    if (baseName(words.get(first)).startsWith("python")) {
      for (int i = first + 1; i < words.size() && !words.get(i).equals("-c"); i++) {
        if (!words.get(i).startsWith("-") && !PYTHON_VALUES.contains(words.get(i - 1))) {
          return i;
        }
      }
    }
    if (baseName(words.get(first)).equals("java")) {
      for (int i = first + 1; i < words.size(); i++) {
        if (ZOOKEEPER.matcher(words.get(i)).matches()) {
          return i;
        }
      }
    }
    return first;
  }

  private static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Only the program, because the arguments may contain a password. */
  @Override
  public String toString() {
    return program();
  }
}
