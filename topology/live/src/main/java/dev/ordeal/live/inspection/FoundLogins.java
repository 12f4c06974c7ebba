package dev.ordeal.live.inspection;

import dev.ordeal.live.network.Credentials;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The logins of PostgreSQL that the files and variables of running services suggest. They are only
 * candidates: {@link LoginSearch} tries them.
 */
public final class FoundLogins {
  /** Where a login was found, the most reliable first. */
  enum Source {
    /** The configuration of the agent, which uses it itself. */
    AGENT,
    /** A variable from which an image creates its superuser. */
    IMAGE,
    /** No password, for a server that trusts its clients. */
    TRUST,
    /** A password file, a connection string, or variables of any other name. */
    OTHER
  }

  /** Bounds the failed logins for passwords whose user is unknown. */
  private static final int MOST_GUESSES = 24;

  private static final String USUAL_DATABASE = "postgres";

  private final Map<Source, Set<Credentials>> logins = new TreeMap<>(Comparator.naturalOrder());
  private final Set<String> users = new LinkedHashSet<>();
  private final Set<String> passwords = new LinkedHashSet<>();
  private final Set<String> databases = new LinkedHashSet<>();

  FoundLogins() {}

  /**
   * Reads the services, in this order; it takes a few calls to the engine for each that runs a
   * server or a pooler.
   */
  public static FoundLogins in(Collection<RunningService> services) {
    var found = new FoundLogins();
    services.forEach(service -> new LoginSources(service, found).read());
    return found;
  }

  void add(Source source, Credentials login) {
    if (!login.user().isEmpty()) {
      logins.computeIfAbsent(source, _ -> new LinkedHashSet<>()).add(login);
    }
    addPassword(login.password());
  }

  /** A user whose password is not known in plain text. */
  void addUser(String user) {
    users.add(user);
  }

  void addPassword(String password) {
    if (!password.isEmpty()) {
      passwords.add(password);
    }
  }

  void addDatabase(String database) {
    if (!List.of("", "*", "replication").contains(database)) {
      databases.add(database);
    }
  }

  /** The best first; at the end, known passwords for the users whose own password is unknown. */
  public List<Credentials> candidates() {
    List<Credentials> found = logins.values().stream().flatMap(Set::stream).distinct().toList();
    Stream<Credentials> guesses =
        Stream.concat(
                users.stream(),
                logins.getOrDefault(Source.TRUST, Set.of()).stream().map(Credentials::user))
            .distinct()
            .flatMap(user -> passwords.stream().map(password -> new Credentials(user, password)))
            .filter(guess -> !found.contains(guess))
            .limit(MOST_GUESSES);
    return Stream.concat(found.stream(), guesses).toList();
  }

  /** The databases that may exist, the most likely first. */
  public List<String> databases() {
    return Stream.concat(Stream.of(USUAL_DATABASE), databases.stream()).distinct().toList();
  }

  /** The names of all users. */
  public List<String> names() {
    return candidates().stream().map(Credentials::user).distinct().toList();
  }

  /** Every password that was seen, of whatever service, for masking. */
  public List<String> passwords() {
    return List.copyOf(passwords);
  }
}
