package dev.ordeal.containers.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.exception.ConflictException;
import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.containers.engine.RecordedEngine;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.Task;
import dev.ordeal.world.World;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Toxics that are hard to remove, beside other faults on the same links. */
class ToxicsTest {
  private static final Link REPLICATION = new Link("node1", "node2", 5432);
  private static final Link REST = new Link("node1", "node2", 8008);
  private static final String RESTART = "execCreate toxiproxy restart-toxiproxy";

  private final World world = RealWorld.of(1);
  private FakeToxiproxy toxiproxy;
  private Links links;
  private Toxics slow;
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private Runnable whileItRestarts = () -> {};

  @BeforeEach
  void open() throws IOException {
    toxiproxy = new FakeToxiproxy();
    var engine =
        new RecordedEngine(call -> {
          calls.add(call);
          if (call.equals(RESTART)) {
            toxiproxy.restart();
            whileItRestarts.run();
          }
        });
    links =
        new Links(
            new AddressPlan(Subnet.all().getFirst(), Plans.threeNodes(), Optional.empty()),
            engine.container("toxiproxy"),
            world,
            new Toxiproxy("127.0.0.1", toxiproxy.port(), world));
    links.open(Duration.ofMinutes(1));
    slow = slow("slow1", REPLICATION);
  }

  @AfterEach
  void close() {
    links.close();
    toxiproxy.close();
  }

  private Toxics slow(String name, Link link) throws IOException {
    var toxics = new Toxics(links, name);
    toxics.add(link, ToxicDirection.UPSTREAM, (list, toxic, way) -> list.latency(toxic, way, 100));
    return toxics;
  }

  @Test
  void a_toxic_removed_by_force_leaves_the_link_open() throws IOException {
    toxiproxy.failToRemove(1);
    assertThat(slow.remove()).endsWith("connections had to be closed by force on node1-node2-5432");
    assertThat(toxiproxy.toxics()).isEmpty();
    assertThat(toxiproxy.disabled()).isEmpty();
  }

  @Test
  void a_toxic_removed_by_force_leaves_a_refusal_of_the_same_link_in_force() throws IOException {
    links.refusals().hold("cut", List.of(REPLICATION));
    toxiproxy.failToRemove(1);
    slow.remove();
    assertThat(toxiproxy.toxics()).isEmpty();
    assertThat(toxiproxy.disabled()).containsExactly("node1-node2-5432");
    links.refusals().release("cut");
    assertThat(toxiproxy.disabled()).isEmpty();
  }

  @Test
  void a_restart_of_toxiproxy_leaves_all_other_faults_in_force() throws IOException {
    links.refusals().hold("cut", List.of(REST));
    Toxics other = slow("slow2", REPLICATION);
    toxiproxy.failToRemove(2);
    slow.remove();
    assertThat(toxiproxy.toxics()).containsExactly("node1-node2-5432 slow2-upstream");
    assertThat(other.listed()).isPresent();
    assertThat(toxiproxy.disabled()).containsExactly("node1-node2-8008");
    other.remove();
    links.refusals().release("cut");
    assertThat(toxiproxy.toxics()).isEmpty();
    assertThat(toxiproxy.disabled()).isEmpty();
  }

  @Test
  void a_refusal_ends_even_if_toxiproxy_hangs() throws IOException {
    links.refusals().hold("cut", List.of(REPLICATION));
    links.refusals().hold("other", List.of(REST));
    toxiproxy.hang();
    assertThat(links.refusals().release("cut")).contains("Toxiproxy was restarted");
    assertThat(toxiproxy.disabled()).containsExactly("node1-node2-8008");
    assertThat(slow.listed()).isPresent();
  }

  @Test
  void a_refusal_that_could_not_be_ended_is_not_reported_as_healed_later() throws IOException {
    links.refusals().hold("cut", List.of(REPLICATION));
    toxiproxy.hang();
    whileItRestarts =
        () -> {
          toxiproxy.hang();
          throw new ConflictException("the container is not running");
        };
    assertThatThrownBy(() -> links.refusals().release("cut")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> links.refusals().release("cut")).isInstanceOf(IOException.class);
  }

  /** A restart of the container would lose the data of nodes that are down. */
  @Test
  void a_restart_of_toxiproxy_leaves_its_container_running() throws IOException {
    toxiproxy.failToRemove(2);
    assertThat(slow.remove())
        .isEqualTo("toxics removed; Toxiproxy was restarted, which broke all connections");
    assertThat(calls).containsExactly(RESTART);
  }

  @Test
  void a_container_that_has_ended_is_not_started_again() throws IOException {
    whileItRestarts =
        () -> {
          throw new ConflictException("the container is not running");
        };
    toxiproxy.failToRemove(2);
    assertThatThrownBy(slow::remove)
        .isInstanceOf(IOException.class)
        .hasMessage("Toxiproxy cannot be restarted: Status 409: the container is not running");
    assertThat(calls).containsExactly(RESTART);
  }

  @Test
  void a_change_during_a_restart_of_toxiproxy_waits_for_its_end() throws IOException {
    List<Task> changes = new ArrayList<>();
    whileItRestarts =
        () -> {
          changes.add(world.group("another fault").spawn("cut", () -> cut(REST)));
          world.sleep(Duration.ofMillis(200));
        };
    toxiproxy.failToRemove(2);
    slow.remove();
    assertThat(changes).hasSize(1).allMatch(change -> change.join(Duration.ofSeconds(30)));
    assertThat(toxiproxy.disabled()).containsExactly("node1-node2-8008");
  }

  private void cut(Link link) {
    try {
      links.refusals().hold("cut", List.of(link));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
