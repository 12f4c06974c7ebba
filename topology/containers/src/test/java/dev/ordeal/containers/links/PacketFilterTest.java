package dev.ordeal.containers.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.exception.InternalServerErrorException;
import dev.ordeal.containers.engine.RecordedEngine;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut.Flow;
import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PacketFilterTest {
  private static final Link LINK = new Link("node1", "node2", 5432);

  @Test
  void every_change_is_one_transaction_that_rewrites_all_sets() {
    assertThat(script(List.of()))
        .isEqualTo(
            "flush set ip ordeal drop_in; flush set ip ordeal drop_out; flush set ip ordeal down;"
                + " ");
  }

  @Test
  void directions_are_dropped_separately_and_no_element_is_repeated() {
    assertThat(script(List.of(new Flow(LINK, true, false), new Flow(LINK, true, false))))
        .contains("drop_in; add element ip ordeal drop_in { 198.18.65.1 . 5432 }; ")
        .doesNotContain("add element ip ordeal drop_out");
  }

  @Test
  void members_that_are_down_are_listed_by_address() {
    assertThat(script(List.of(), "198.18.64.41", "198.18.64.40"))
        .endsWith("down; add element ip ordeal down { 198.18.64.40, 198.18.64.41 }; ");
  }

  /** A later change would drop the packets all the same, and no fault would end that. */
  @Test
  void a_cut_that_the_engine_could_not_make_is_forgotten() throws IOException {
    List<String> calls = new ArrayList<>();
    var engine =
        new RecordedEngine(call -> {
          calls.add(call);
          throw new InternalServerErrorException("busy");
        });
    var filter =
        new PacketFilter(
            engine.container("toxiproxy"), link -> new Endpoint("198.18.65.1", link.port()));
    assertThatThrownBy(() -> filter.hold("cut", List.of(new Flow(LINK, true, true))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("busy");
    filter.release("cut");
    assertThat(calls).hasSize(1);
  }

  private static String script(List<Flow> flows, String... down) {
    return PacketFilter.script(
        flows, link -> new Endpoint("198.18.65.1", link.port()), new TreeSet<>(List.of(down)));
  }
}
