package dev.ordeal.agent.postgres.connection;
import java.util.List;
import java.net.SocketTimeoutException;
import java.util.concurrent.ConcurrentHashMap;
import java.time.Duration;
import java.util.regex.Pattern;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.configuration.ServerUser;
import java.sql.Connection;
import java.util.function.Supplier;
import java.util.Set;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.agent.configuration.values.HostAndPort;
import java.util.Optional;
import dev.ordeal.agent.cycle.Poolers;
import dev.ordeal.world.Task;
import java.util.Properties;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.DriverManager;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.configuration.PgBouncerSection;
import java.util.concurrent.atomic.AtomicInteger;

/** Pauses and resumes PgBouncer through its admin console. */
public final class PgBouncerConsoles implements Poolers {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

  /** The errors for a command whose result is in force already. */
  private static final Pattern NEEDLESS = Pattern.compile("(?i)already suspended/paused|not paused/suspended");

  private final Supplier<Optional<PgBouncerSection>> section;
  private final ServerSettings server;
  private final TaskGroup group;
  private final AgentMessages log;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  /**
   * @param section read for each use, since a reload may change it
   */
  public PgBouncerConsoles(Supplier<Optional<PgBouncerSection>> section, ServerSettings server, TaskGroup group, AgentMessages log) {
    this.section = section;
    this.server = server;
    this.group = group;
    this.log = log;
  }

  @Override
  public Optional<Duration> longestPause() {
    return section.get().map(PgBouncerSection::pauseTimeout);
  }

  @Override
  public void pause() {
    reported.clear();
    section.get().ifPresent(poolers -> send("PAUSE", poolers, poolers.drainTimeout()));
  }

  @Override
  public boolean resume() {
    return section.get().map(poolers -> send("RESUME", poolers, ANSWER_LIMIT)).orElse(true);
  }

  @Override
  public boolean leadToPrimary() {
    Optional<HostAndPort> route = section.get().map(PgBouncerSection::route);
    if (route.isEmpty()) {
      return true;
    }
    Properties properties = Connections.properties(server.logins().rewind());
    properties.setProperty("targetServerType", "primary");
    try (var _ = open(route.get(), server.logins().database(), properties)) {
      return true;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("28")) {
        warn("could not log in at pgbouncer.route: " + e.getMessage());
      }
      return false;
    }
  }

  /** To all poolers at once; returns whether all have confirmed it. */
  private boolean send(String command, PgBouncerSection poolers, Duration limit) {
    var confirmed = new AtomicInteger();
    List<Task> tasks =
        poolers.hosts().stream()
            .map(host ->
                group.spawnDedicated(
                    command + " " + host,
                    () -> {
                      if (send(command, host, poolers.user(), limit)) {
                        confirmed.incrementAndGet();
                      }
                    }))
            .toList();
    // Each ends by its own limits, and none may still send its command after this method.
    tasks.forEach(task -> task.join(limit.plus(ANSWER_LIMIT.multipliedBy(2))));
    return confirmed.get() == tasks.size();
  }

  private boolean send(String command, HostAndPort host, ServerUser user, Duration limit) {
    Properties properties =
        Connections.properties(new ServerSettings.User(user.username().orElse(""), user.password(), user.options()));
    properties.setProperty("preferQueryMode", "simple");
    try (Connection console = open(host, "pgbouncer", properties);
        Statement statement = console.createStatement()) {
      console.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
      statement.execute(command);
      log.info("PgBouncer at %s has confirmed %s".formatted(host, command));
      return true;
    } catch (SQLException e) {
      boolean isInForce = NEEDLESS.matcher(String.valueOf(e.getMessage())).find();
      if (!isInForce) {
        warn(
            "PgBouncer at %s has not confirmed %s: %s"
                .formatted(host, command, e.getCause() instanceof SocketTimeoutException ? "no answer in time; a transaction may still be open" : e.getMessage()));
      }
      return isInForce;
    }
  }

  private Connection open(HostAndPort host, String database, Properties properties) throws SQLException {
    // The console accepts no query of the driver.
    properties.setProperty("assumeMinServerVersion", "14");
    properties.setProperty("ApplicationName", server.name());
    for (String timeout : List.of("connectTimeout", "loginTimeout", "socketTimeout")) {
      properties.setProperty(timeout, "" + ANSWER_LIMIT.toSeconds());
    }
    return DriverManager.getConnection(Connections.url(List.of(host.host()), host.port(), database), properties);
  }

  /** Once for each switchover. */
  private void warn(String message) {
    if (reported.add(message)) {
      log.warning(message);
    }
  }
}
