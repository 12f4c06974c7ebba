package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Info;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientConfig;

class MemberReachTest {
  private static final String CONNECTED =
      "0000000000000000: 00000003 00000000 00000000 0001 03 43 ";
  private static final String LISTENING =
      "0000000000000000: 00000002 00000000 00010000 0001 01 42 ";

  @TempDir Path folder;

  @Test
  void an_engine_is_beside_this_process_if_its_socket_is_in_the_same_network_namespace()
      throws IOException {
    Path socket = Files.createFile(folder.toRealPath().resolve("docker.sock"));
    Path link = Files.createSymbolicLink(folder.resolve("link.sock"), socket);
    List<String> listed = List.of("Num  RefCount Protocol Path", LISTENING + socket);
    assertThat(MemberReach.isListed(socket, listed)).isTrue();
    assertThat(MemberReach.isListed(link, listed)).isTrue();
    assertThat(MemberReach.isListed(socket, List.of(LISTENING + "/var" + socket))).isTrue();
    assertThat(MemberReach.isListed(socket, List.of(LISTENING + "/other" + socket))).isFalse();
    assertThat(MemberReach.isListed(socket, List.of(CONNECTED + socket))).isFalse();
    assertThat(MemberReach.isListed(socket, List.of())).isFalse();
  }

  @Test
  void a_run_that_is_on_the_engine_host_already_is_not_sent_there_again() {
    Info engine = engine("26.1.5+dfsg1", "name=seccomp");
    assertThat(MemberReach.advice(null, engine)).contains("docker/ordeal/run-on-engine-host");
    assertThat(MemberReach.advice("here", engine)).doesNotContain("run-on-engine-host");
  }

  @ParameterizedTest
  @ValueSource(strings = {"29.5.0", "29.10.1", "30.0.0"})
  void rootless_docker_whose_host_network_is_the_real_one_needs_a_setting(String version) {
    Info engine = engine(version, "name=rootless");
    assertThat(List.of(MemberReach.advice(null, engine), MemberReach.advice("here", engine)))
        .allSatisfy(advice ->
            assertThat(advice)
                .contains("DOCKERD_ROOTLESS_ROOTLESSKIT_DETACH_NETNS=false")
                .doesNotContain("run-on-engine-host", "Podman"));
  }

  @Test
  void other_engines_reach_their_containers_from_the_host_network() {
    assertThat(List.of(engine("29.4.3", "name=rootless"), engine("29.5.0", "name=seccomp")))
        .allSatisfy(
            engine -> assertThat(MemberReach.advice(null, engine)).contains("run-on-engine-host"));
  }

  private static Info engine(String version, String securityOption) {
    return DockerClientConfig.getDefaultObjectMapper()
        .convertValue(
            Map.of("ServerVersion", version, "SecurityOptions", List.of(securityOption)),
            Info.class);
  }

  @Test
  void the_interface_of_a_network_has_the_first_digits_of_its_id() {
    assertThat(MemberReach.bridge("c08f324e7b66dd84a4e7")).isEqualTo("br-c08f324e7b66");
  }
}
