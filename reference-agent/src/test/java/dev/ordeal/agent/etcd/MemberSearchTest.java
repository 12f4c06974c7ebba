package dev.ordeal.agent.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that one member or a domain is enough to find all members. */
class MemberSearchTest {
  private static final RealWorld WORLD = RealWorld.of(1);

  /** For what must succeed, however little processor time this machine has left. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** For what must fail. */
  private static final Duration IMPATIENCE = Duration.ofSeconds(1);

  private final TaskGroup tasks = WORLD.group("agent");
  private final List<FakeEtcd> members = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    for (int number = 1; number <= 3; number++) {
      members.add(new FakeEtcd(number));
    }
    FakeEtcd.connect(members.toArray(FakeEtcd[]::new));
  }

  @AfterEach
  void end() {
    tasks.kill();
    members.forEach(FakeEtcd::close);
  }

  private EtcdAccess access(
      List<URI> endpoints, Optional<String> domain, boolean onlyEndpoints, String resolver) {
    var settings =
        new EtcdSettings(
            endpoints,
            domain,
            Optional.empty(),
            onlyEndpoints,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    var access =
        new EtcdAccess(WORLD, settings, tasks, "/service", "orders", new ServiceRecords(resolver));
    return access;
  }

  private static KeyValueDcs dcs(EtcdAccess access) {
    var dcs = new KeyValueDcs(WORLD, access.store());
    dcs.useTiming(PATIENCE, PATIENCE);
    return dcs;
  }

  private static List<URI> endpoints(EtcdAccess access) {
    return access.members().stream().map(EtcdMember::endpoint).toList();
  }

  private static void awaitMembers(EtcdAccess access, int number) {
    Moment end = WORLD.monotonic().plus(PATIENCE);
    while (endpoints(access).size() != number && WORLD.monotonic().isBefore(end)) {
      WORLD.sleep(Duration.ofMillis(20));
    }
    assertThat(endpoints(access)).hasSize(number);
  }

  @Test
  void other_members_answer_after_the_configured_one_has_failed() {
    try (KeyValueDcs dcs = connectToFirst(false)) {
      members.getFirst().close();
      assertThat(dcs.read().members()).isEmpty();
      assertThat(members.get(1).reads.get() + members.get(2).reads.get()).isPositive();
    }
  }

  @Test
  void new_credentials_keep_the_members_that_were_found() throws IOException {
    List<URI> configured = List.of(members.getFirst().endpoint());
    EtcdAccess access = access(configured, Optional.empty(), false, "");
    awaitMembers(access, 3);
    try (KeyValueDcs dcs = dcs(access)) {
      members.getFirst().close();
      access.use(
          new EtcdSettings(
              configured,
              Optional.empty(),
              Optional.empty(),
              false,
              Optional.of(FakeEtcd.USER),
              Optional.of(FakeEtcd.PASSWORD),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
      assertThat(endpoints(access)).hasSize(3);
      assertThat(dcs.read().members()).isEmpty();
    }
  }

  private KeyValueDcs connectToFirst(boolean onlyEndpoints) {
    EtcdAccess access =
        access(List.of(members.getFirst().endpoint()), Optional.empty(), onlyEndpoints, "");
    if (!onlyEndpoints) {
      awaitMembers(access, 3);
    }
    return dcs(access);
  }

  @Test
  void a_learner_is_not_used() {
    members.get(2).learner = true;
    EtcdAccess access = access(List.of(members.getFirst().endpoint()), Optional.empty(), false, "");
    awaitMembers(access, 2);
    assertThat(endpoints(access)).doesNotContain(members.get(2).endpoint());
  }

  @Test
  void behind_a_proxy_no_other_member_is_used() {
    try (KeyValueDcs dcs = connectToFirst(true)) {
      assertThat(dcs.read().members()).isEmpty();
      members.getFirst().close();
      dcs.useTiming(IMPATIENCE, IMPATIENCE);
      assertThatThrownBy(dcs::read).isInstanceOf(PortFailure.Unavailable.class);
      assertThat(members.get(1).reads).hasValue(0);
    }
  }

  @Test
  void members_are_found_by_domain() throws IOException {
    int port = members.get(1).endpoint().getPort();
    try (var dns = new FakeDns("_etcd-client._tcp.example.org", port, "127.0.0.1")) {
      EtcdAccess access = access(List.of(), Optional.of("example.org"), false, dns.url());
      awaitMembers(access, 3);
      assertThat(dcs(access).read().members()).isEmpty();
      // A client whose answer is late asks for the same name again.
      assertThat(dns.requestedNames().stream().distinct())
          .startsWith("_etcd-client-ssl._tcp.example.org", "_etcd-client._tcp.example.org");
    }
  }

  @Test
  void a_domain_without_members_leaves_the_configured_ones_in_use() throws IOException {
    try (var dns = new FakeDns("_other._tcp.example.org", 1, "127.0.0.1")) {
      EtcdAccess access = access(List.of(), Optional.of("example.org"), true, dns.url());
      assertThatThrownBy(() -> access.store().read(IMPATIENCE))
          .isInstanceOf(PortFailure.Unavailable.class);
      EtcdAccess written =
          access(
              List.of(members.getFirst().endpoint()), Optional.of("example.org"), true, dns.url());
      assertThat(dcs(written).read().members()).isEmpty();
    }
  }
}
