package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Forward.Selection.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.observed.ObservedProject;
import org.junit.jupiter.api.Test;

/** The route of projects whose port for writes does not list every node. */
class OmittedNodeTest {
  private static final Sample CLOSED = Sample.failed(new Failure("connection closed", false));

  @Test
  void the_result_is_the_same_if_the_node_that_the_port_for_writes_omits_is_elected() {
    ObservedProject asReplica =
        Project.withHaproxy().with(Service.replica("north").patroni()).result();

    ObservedProject asPrimary = withOmittedPrimary().result();

    assertThat(asPrimary.route()).isEqualTo(asReplica.route());
    assertThat(asPrimary.clients()).isEqualTo(asReplica.clients());
    assertThat(asPrimary.notes()).isEqualTo(asReplica.notes());
  }

  private static Project withOmittedPrimary() {
    return Project.withHaproxy()
        .with(Service.replica("east").patroni(), Service.primary("north").patroni())
        .sample("door:6001", CLOSED);
  }

  @Test
  void a_pooler_in_front_of_a_port_that_omits_the_primary_is_still_the_entry() {
    ObservedProject result =
        withOmittedPrimary()
            .with(new Service("pooler").pgbouncer("shop", "door:6001"))
            .sample("pooler:6432:shop", CLOSED)
            .result();

    assertThat(result.route().writes().services()).containsExactly("pooler");
    assertThat(result.notes()).singleElement().asString().startsWith("`north` is not among");
  }

  @Test
  void a_port_for_writes_whose_only_server_is_a_replica_is_named_as_the_reason() {
    Project project =
        Project.ofTwoNodes()
            .with(new Service("door").haproxy(6001, PRIMARY, "west:5432"))
            .sample("door:6001", CLOSED);

    assertThat(project.refusal())
        .isEqualTo(
            "port 6001 of `door` is for writes, but the primary `east` is not among its servers");
  }

  @Test
  void a_replica_that_the_port_for_writes_omits_gets_a_note() {
    assertThat(Project.withHaproxy().with(Service.replica("north").patroni()).result().notes())
        .containsExactly(
            "`north` is not among the servers of port 6001 of `door`, so writes fail there if it"
                + " is promoted");
  }
}
