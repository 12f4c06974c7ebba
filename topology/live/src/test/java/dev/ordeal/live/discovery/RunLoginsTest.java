package dev.ordeal.live.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.Logins;
import dev.ordeal.live.inspection.InventedService;
import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Cause;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.inspection.LoginSearch.Unavailable;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes accept the superuser and the application; the pooler only the application, as "alias". */
class RunLoginsTest {
  private static final Credentials OWNER = new Credentials("postgres", "owner");
  private static final Credentials APPLICATION = new Credentials("app", "application");
  private static final String WRONG = "logins: {superuser: {user: postgres, password: mistaken}}";

  private final InventedService east =
      new InventedService("east")
          .runs("tini")
          .runs("patroni", "PATRONI_SUPERUSER_PASSWORD=owner")
          .runs("postgres")
          .listens(5432)
          .given("APP_USER=app", "APP_PASSWORD=application", "APP_DB=alias");
  private final List<RunningService> services = new ArrayList<>(List.of(east));
  private List<Credentials> roles = List.of(OWNER, APPLICATION);
  private List<String> starting = List.of("west");

  @TempDir private Path folder;

  private Outcome atNode(NodeName node, List<Credentials> candidates, List<String> databases) {
    if (starting.contains(node.value())) {
      return new Unavailable("is starting", true);
    }
    return candidates.stream()
        .filter(roles::contains)
        .max((a, b) -> Boolean.compare(a.equals(OWNER), b.equals(OWNER)))
        .<Outcome>map(each ->
            new Accepted(
                login(each, databases.getFirst()), databases.getFirst(), each.equals(OWNER)))
        .orElse(new Refused(candidates.getFirst().user(), Cause.PASSWORD, "wrong password"));
  }

  private Outcome at(Endpoint entry, List<Credentials> candidates, List<String> databases) {
    if (!entry.address().equals("pooler")) {
      return atNode(new NodeName(entry.address()), candidates, databases);
    }
    return candidates.contains(APPLICATION) && databases.contains("alias")
        ? new Accepted(login(APPLICATION, "alias"), "shop", false)
        : new Refused(candidates.getFirst().user(), Cause.PASSWORD, "no such user");
  }

  private static Login login(Credentials user, String database) {
    return new Login(database, user.user(), user.password());
  }

  @Test
  void behind_a_pooler_the_clients_get_its_user_and_the_probes_the_real_database() {
    RunLogins search = logins("");
    assertThat(search.trySuperuser())
        .extracting(Obstacle::reason)
        .containsExactly("west accepts no session yet: is starting");

    starting = List.of();
    Logins logins = find(search, true);

    assertThat(logins.workload()).hasToString("app@alias");
    assertThat(logins.probes()).hasToString("postgres@shop");
  }

  @Test
  void a_login_of_the_file_wins_and_then_the_superuser_is_optional() {
    String keys = "logins: {clients: {user: app, password: application, database: shop}}";
    Logins logins = find(logins(keys), false);
    assertThat(logins.workload()).hasToString("app@shop");
    assertThat(logins.superuser().map(Login::toString)).contains("postgres@shop");

    roles = List.of(APPLICATION);
    assertThat(find(logins(keys), false).superuser()).isEmpty();
  }

  @Test
  void a_wrong_login_of_the_file_is_not_replaced_but_reported_within_seconds() {
    assertThat(refusalWithin(logins(WRONG), 6))
        .contains(
            "east refused the login of user 'postgres' from the environment file: wrong"
                + " password; correct `compose.logins.superuser`, or remove it to use the login"
                + " that the project itself has");
  }

  @Test
  void an_ordinary_user_does_not_do_for_the_sensors() {
    roles = List.of(APPLICATION);
    assertThat(refusalWithin(logins(""), 6).orElseThrow()).startsWith("east accepted no superuser");
  }

  @Test
  void a_job_gets_time_to_create_the_role_but_an_idle_client_does_not() {
    services.add(new InventedService("client").runs("sleep infinity"));
    assertThat(refusalWithin(logins(WRONG), 6)).isPresent();

    services.add(new InventedService("setup").runs("sh /create-roles"));
    RunLogins logins = logins(WRONG);
    assertThat(refusalWithin(logins, 25)).isEmpty();
    assertThat(refusalWithin(logins, 35)).isPresent();
  }

  @Test
  void nothing_is_final_while_the_server_starts_or_patroni_runs_a_script() {
    starting = List.of("east", "west");
    assertThat(refusalWithin(logins(WRONG), 100)).isEmpty();

    starting = List.of();
    east.runsUnder(2, "bash /post_init.sh");
    assertThat(refusalWithin(logins(WRONG), 100)).isEmpty();
  }

  private Logins find(RunLogins logins, boolean pooled) {
    starting = List.of();
    assertThat(logins.trySuperuser()).isEmpty();
    assertThat(logins.tryClients(pooled)).isEmpty();
    return logins.logins();
  }

  private Optional<String> refusalWithin(RunLogins logins, int seconds) {
    var patience = new ObstacleTimer();
    assertThat(patience.judge(logins.trySuperuser(), Duration.ZERO).open()).isNotEmpty();
    return patience.judge(logins.trySuperuser(), Duration.ofSeconds(seconds)).refusals().stream()
        .findFirst()
        .map(each -> each.reason() + "; " + each.advice());
  }

  private RunLogins logins(String keys) {
    DeclaredCluster cluster = Declared.cluster(folder, keys, "pooler");
    var search = new SurveyLogins(cluster.file().logins(), _ -> {}, this::at);
    search.lookAt(services);
    return new RunLogins(cluster, Declared.admittingEveryAddress(), search);
  }
}
