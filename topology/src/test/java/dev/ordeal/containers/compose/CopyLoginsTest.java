package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.live.Logins;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.InventedService;
import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Cause;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.inspection.LoginSearch.Unavailable;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes accept the superuser and the application; the pooler only the application, as "alias". */
class CopyLoginsTest implements CopyLogins.Servers {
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

  @Override
  public Outcome atNode(NodeName node, List<Credentials> candidates, List<String> databases) {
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

  @Override
  public Outcome atEntry(Link entry, List<Credentials> candidates, List<String> databases) {
    if (!entry.destination().equals("pooler")) {
      return atNode(new NodeName(entry.destination()), candidates, databases);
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
    simulate(world -> {
      CopyLogins search = logins(world, "");
      FoundLogins found = FoundLogins.in(services);
      search.trySuperuser(found, services);
      assertThat(search.tryClients(found, services, true)).containsExactly("west: is starting");

      starting = List.of();
      Logins logins = find(search, true);

      assertThat(logins.workload()).hasToString("app@alias");
      assertThat(logins.probes()).hasToString("postgres@shop");
    });
  }

  @Test
  void a_login_of_the_file_wins_and_then_the_superuser_is_optional() {
    String keys = "logins: {clients: {user: app, password: application, database: shop}}";
    simulate(world -> {
      Logins logins = find(logins(world, keys), false);
      assertThat(logins.workload()).hasToString("app@shop");
      assertThat(logins.superuser().map(Login::toString)).contains("postgres@shop");

      roles = List.of(APPLICATION);
      assertThat(find(logins(world, keys), false).superuser()).isEmpty();
    });
  }

  @Test
  void a_wrong_login_of_the_file_is_not_replaced_but_reported_within_seconds() {
    simulate(world ->
        assertThat(refusalWithin(world, logins(world, WRONG), 6))
            .contains(
                "east refused the login of user 'postgres' from the environment file: wrong"
                    + " password; correct `compose.logins.superuser`, or remove it to use the login"
                    + " that the project itself has"));
  }

  @Test
  void an_ordinary_user_does_not_do_for_the_sensors() {
    roles = List.of(APPLICATION);
    simulate(world ->
        assertThat(refusalWithin(world, logins(world, ""), 6).orElseThrow())
            .startsWith("east accepted no superuser"));
  }

  @Test
  void a_job_gets_time_to_create_the_role_but_an_idle_client_does_not() {
    simulate(world -> {
      services.add(new InventedService("client").runs("sleep infinity"));
      assertThat(refusalWithin(world, logins(world, WRONG), 6)).isPresent();

      services.add(new InventedService("setup").runs("sh /create-roles"));
      CopyLogins logins = logins(world, WRONG);
      assertThat(refusalWithin(world, logins, 25)).isEmpty();
      assertThat(refusalWithin(world, logins, 10)).isPresent();
    });
  }

  @Test
  void nothing_is_final_while_the_server_starts_or_patroni_runs_a_script() {
    simulate(world -> {
      starting = List.of("east", "west");
      assertThat(refusalWithin(world, logins(world, WRONG), 100)).isEmpty();

      starting = List.of();
      east.runsUnder(2, "bash /post_init.sh");
      assertThat(refusalWithin(world, logins(world, WRONG), 100)).isEmpty();
    });
  }

  private Logins find(CopyLogins logins, boolean pooled) {
    assertThat(logins.trySuperuser(FoundLogins.in(services), services)).isEmpty();
    assertThat(logins.tryClients(FoundLogins.in(services), services, pooled)).isEmpty();
    return logins.logins();
  }

  private Optional<String> refusalWithin(World world, CopyLogins logins, int seconds) {
    FoundLogins found = FoundLogins.in(services);
    try {
      for (int i = 0; i < seconds; i++) {
        assertThat(logins.trySuperuser(found, services)).isNotEmpty();
        world.sleep(Duration.ofSeconds(1));
      }
      return Optional.empty();
    } catch (UnsupportedProject e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  private CopyLogins logins(World world, String keys) {
    return new CopyLogins(Copies.plan(folder, keys, "proxy: {name: pooler}"), world, this);
  }

  private static void simulate(Consumer<World> body) {
    SimulatedWorld.run(1, SimulationLimits.USUAL, body::accept);
  }
}
