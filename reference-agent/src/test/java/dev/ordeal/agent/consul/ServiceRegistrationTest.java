package dev.ordeal.agent.consul;

import static dev.ordeal.agent.consul.PlannedConsul.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.consul.ConsulApi.HttpCheck;
import dev.ordeal.agent.consul.ConsulApi.Outcome.Applied;
import dev.ordeal.agent.consul.ConsulApi.Service;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore.Write;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ServiceRegistrationTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final ConsulSection.Service SETTINGS =
      new ConsulSection.Service(List.of("west"), "5s", Optional.of("db.example"));

  @Test
  void the_name_is_the_scope_as_a_dns_label() {
    assertThat(new MemberService("Shop_eu.1 ü/x", "node1").name())
        .isEqualTo("shop-eu-1-u0252u0047x");
    assertThat(new MemberService("a".repeat(300), "node1").name()).hasSize(230);
  }

  @Test
  void a_running_server_has_patronis_service() {
    assertThat(service("primary", "running"))
        .contains(
            new Service(
                "orders/node1",
                "orders",
                "fd00::1",
                5433,
                List.of("west", "primary", "master"),
                new HttpCheck(
                    "https://db_1:8008/primary",
                    "5s",
                    Duration.ofSeconds(150),
                    Optional.of("db.example"))));
    Service standbyLeader = service("standby_leader", "running").orElseThrow();
    assertThat(standbyLeader.tags()).containsExactly("west", "standby-leader");
    assertThat(standbyLeader.check().url()).endsWith(":8008/standby-leader");
    assertThat(service("replica", "starting")).isEmpty();
    assertThat(service("demoted", "running")).isEmpty();
  }

  @Test
  void the_service_follows_role_and_state() {
    run((consul, store) -> {
      start(consul, store);
      consul.answers(true, true, true, true);
      for (String each :
          List.of(
              "replica starting",
              "replica running",
              "replica running",
              "promoted running",
              "primary running",
              "primary starting",
              "primary running",
              "demoted stopped",
              "replica stopped")) {
        advertise(consul, store, each.substring(0, each.indexOf(' ')), each.replaceAll(".* ", ""));
      }
      assertThat(consul.log)
          .containsExactly(
              "Register service orders, tags [west, replica]",
              "Register service orders, tags [west, primary, master]",
              "Register service orders, tags [west, primary, master]",
              "Deregister service orders/node1");
      assertThat(consul.requests).hasSize(4);
    });
  }

  @Test
  void without_register_service_the_catalog_is_left_alone() {
    run((consul, store) -> {
      store.use(consul, section(Optional.empty()));
      advertise(consul, store, "primary", "running");
      advertise(consul, store, "demoted", "stopped");
      assertThat(consul.requests).isEmpty();
    });
  }

  @Test
  void a_reload_changes_the_tags_or_removes_the_service() {
    run((consul, store) -> {
      start(consul, store);
      consul.answers(true, true, true);
      advertise(consul, store, "replica", "running");
      var other = new ConsulSection.Service(List.of("east"), "5s", Optional.empty());
      store.use(consul, section(Optional.of(other)));
      consul.world.sleep(LIMIT);
      store.use(consul, section(Optional.empty()));
      consul.world.sleep(LIMIT);
      assertThat(consul.log)
          .endsWith(
              "Register service orders, tags [east, replica]", "Deregister service orders/node1");
    });
  }

  @Test
  void a_failure_is_reported_once_and_retried() {
    var denied = ConsulFailure.answered(403, "Permission denied");
    run((consul, store) -> {
      start(consul, store);
      consul.answers(denied, denied, true);
      advertise(consul, store, "replica", "running");
      assertThat(consul.log)
          .containsExactly(
              "warning: could not update Consul service orders/node1: http://consul:8500:"
                  + " Permission denied (HTTP 403); check consul.token and its ACL policy;"
                  + " retrying",
              "Register service orders, tags [west, replica]");
    });
  }

  @Test
  void the_last_write_of_an_exiting_agent_waits_for_the_removal() {
    run((consul, store) -> {
      start(consul, store);
      consul.answers(new Applied(9), ConsulFailure.unanswered("Connection reset"), true);
      store.advertise("node1", member("replica", "stopped"));
      store.put("write", new Write.Put("members/node1", "{}", LeaseId.NONE), LIMIT);
      assertThat(consul.log).endsWith("Deregister service orders/node1");
    });
  }

  private static void start(PlannedConsul consul, ConsulStore store) {
    store.use(consul, section(Optional.of(SETTINGS)));
    consul.answers("s1");
    store.grant(Duration.ofSeconds(30), LIMIT);
    consul.requests.clear();
  }

  private static void advertise(
      PlannedConsul consul, ConsulStore store, String role, String state) {
    store.advertise("node1", member(role, state));
    consul.world.sleep(LIMIT);
  }

  private static ConsulSection section(Optional<ConsulSection.Service> service) {
    return new ConsulSection(
        URI.create("http://consul:8500"),
        Optional.empty(),
        TlsFiles.NONE,
        true,
        Optional.empty(),
        "default",
        List.of(),
        service);
  }

  private static Optional<Service> service(String role, String state) {
    return new MemberService("orders", "node1")
        .of(member(role, state), SETTINGS, Duration.ofSeconds(30));
  }

  private static Map<String, Object> member(String role, String state) {
    return Map.of(
        "conn_url",
        "postgres://[fd00::1]:5433/postgres",
        "api_url",
        "https://db_1:8008/patroni",
        "role",
        role,
        "state",
        state);
  }
}
