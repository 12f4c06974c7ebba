package dev.ordeal.agent.postgres.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What the titles of the server's processes show while it takes no query. With {@code
 * update_process_title} off they show only the type of each process.
 */
public record ProcessTitles(ServerProcess postmaster) {
  /** The end of a client's address, which is followed by the activity of its backend. */
  private static final String CLIENT = "(?:\\(\\d+\\)|\\[local]) ";

  private static final Predicate<String> WAITING_LOGIN =
      Pattern.compile(CLIENT + "(?:authentication|startup) waiting$").asPredicate();
  private static final Predicate<String> NOT_IDLE =
      Pattern.compile(CLIENT + "(?!idle$)").asPredicate();

  /** Whether any login waits for a lock on a catalog. */
  public boolean loginWaitsForLock() {
    return !matching(WAITING_LOGIN).isEmpty();
  }

  /** Whether such a login does; the next one would then wait too. */
  public boolean loginWaitsForLock(String user, String database) {
    String login = ": " + user + " " + database + " ";
    return !matching(WAITING_LOGIN.and(title -> title.contains(login))).isEmpty();
  }

  /** The id of the startup process, which ends with recovery. */
  public Optional<Long> startup() {
    return matching(ofType("startup")).stream().findFirst();
  }

  public boolean receiverStreams() {
    return !matching(ofType("walreceiver streaming")).isEmpty();
  }

  /** The backends in a transaction if replay waits for a recovery conflict; otherwise none. */
  public List<Long> backendsDuringConflict() {
    return matching(ofType("startup").and(title -> title.endsWith(" waiting"))).isEmpty()
        ? List.of()
        : matching(NOT_IDLE.and(title -> !title.contains(": walsender ")));
  }

  private static Predicate<String> ofType(String type) {
    return title -> ServerActivity.isOfType(title, type);
  }

  private List<Long> matching(Predicate<String> wanted) {
    return postmaster.pid().flatMap(ProcessHandle::of).stream()
        .flatMap(ProcessHandle::children)
        .map(ProcessHandle::pid)
        .filter(pid -> title(pid).filter(wanted).isPresent())
        .toList();
  }

  private static Optional<String> title(long pid) {
    try {
      byte[] title = Files.readAllBytes(Path.of("/proc", Long.toString(pid), "cmdline"));
      return Optional.of(new String(title, StandardCharsets.UTF_8).replace('\0', ' ').strip());
    } catch (IOException ended) {
      return Optional.empty();
    }
  }
}
