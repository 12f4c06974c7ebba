package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.live.inspection.InventedService;
import dev.ordeal.live.inspection.RunningService;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyFitTest {
  private static final String CONTROL = "global/pg_control";

  @TempDir private Path folder;

  @Test
  void a_server_on_another_port_is_an_error() {
    var east = new InventedService("east").runs("postgres").listens(5433);

    assertThatThrownBy(fit(east)::checkPorts)
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContaining("PostgreSQL of east on port 5432, but it listens on 5433")
        .hasMessageContaining("adopt");
  }

  @Test
  void a_rest_api_on_another_port_is_only_a_warning() {
    CopyFit fit = fit(patroni("east", "shop").listens(8009).runs("postgres").listens(5432));

    assertThatCode(fit::checkPorts).doesNotThrowAnyException();
    assertThat(fit.warnings())
        .singleElement()
        .asString()
        .contains("port 8008, but it listens on 8009");
  }

  @Test
  void a_server_that_an_image_initializes_and_a_proxy_that_starts_are_awaited() {
    CopyFit fit =
        fit(
            new InventedService("east").runs("postgres").listens("127.0.0.1", 5433),
            new InventedService("door").runs("haproxy"));

    assertThatCode(fit::checkPorts).doesNotThrowAnyException();
    assertThat(fit.startingProxies()).containsExactly("door does not listen on any port");
  }

  @Test
  void a_member_of_the_cluster_that_is_no_node_is_an_error_even_before_it_has_data() {
    assertThatThrownBy(fit(patroni("east", "shop"), patroni("north", "shop"))::checkNodes)
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContaining("service north belongs to the cluster");
  }

  @Test
  void other_agents_are_recognized_by_the_system_identifier() {
    var east = new InventedService("east").runs("postgres").has(CONTROL, "12345678");
    var north = new InventedService("north").runs("repmgrd").runs("postgres");

    assertThatCode(fit(east, north.has(CONTROL, "87654321"))::checkNodes)
        .doesNotThrowAnyException();
    assertThatThrownBy(fit(east, north.has(CONTROL, "12345678"))::checkNodes)
        .isInstanceOf(UnsupportedProject.class);
  }

  @Test
  void replicas_that_cannot_take_over_may_be_left_out() {
    CopyFit fit =
        fit(
            patroni("east", "shop").runs("postgres").has(CONTROL, "12345678"),
            patroni("standby", "elsewhere").runs("postgres").has(CONTROL, "12345678"),
            new InventedService("reports").runs("postgres").has(CONTROL, "12345678"));

    assertThatCode(fit::checkNodes).doesNotThrowAnyException();
  }

  private static InventedService patroni(String name, String scope) {
    return new InventedService(name).runs("patroni", "PATRONI_SCOPE=" + scope);
  }

  private CopyFit fit(RunningService... services) {
    var byName = new TreeMap<String, RunningService>();
    for (RunningService service : services) {
      byName.put(service.name(), service);
    }
    return new CopyFit(
        new InspectedCopy(Copies.plan(folder, "", "proxy: {name: door}"), byName, Map.of()));
  }
}
