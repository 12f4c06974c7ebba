package dev.ordeal.host.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ControlServerTest {
  @TempDir Path temporary;

  private final StringWriter out = new StringWriter();
  private final StringWriter errors = new StringWriter();
  private ControlSocketFolder folder = ControlSocketFolder.userDefault();

  @BeforeEach
  void useSeparateSocketFolder() {
    folder = new ControlSocketFolder(temporary.resolve("doors"));
  }

  private OptionalInt ask(String name, ControlRequest request) {
    return new ControlClient(folder, name)
        .send(request, new PrintWriter(out, true), new PrintWriter(errors, true));
  }

  @Test
  void replies_arrive_in_order_and_the_exit_code_last() {
    ControlServer.Handler handler =
        (request, replies) -> {
          replies.accept(
              new ControlReply(ControlReply.Kind.LINE, request.kind() + " " + request.text(), 0));
          replies.accept(new ControlReply(ControlReply.Kind.PROBLEM, "two\nlines → é", 0));
          return 3;
        };
    try (var server = ControlServer.open(folder, "three-nodes", handler)) {
      assertThat(
              ask(
                  server.name(),
                  new ControlRequest(ControlRequest.Kind.STEP, "kill: \"x\"\nfor: 1s")))
          .hasValue(3);
    }
    assertThat(out).hasToString("STEP kill: \"x\"\nfor: 1s\n");
    assertThat(errors).hasToString("two\nlines → é\n");
  }

  @Test
  void other_users_have_no_access_to_the_folder() throws IOException {
    try (var _ = ControlServer.open(folder, "a", (_, _) -> 0)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.path())))
          .isEqualTo("rwx------");
    }
    Files.setPosixFilePermissions(folder.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
    assertThatThrownBy(() -> ControlServer.open(folder, "a", (_, _) -> 0))
        .hasMessageContaining("must be a folder owned by the current user");
  }

  @Test
  void a_link_in_the_place_of_the_folder_is_refused() throws IOException {
    Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
    Files.createSymbolicLink(folder.path(), elsewhere);
    assertThatThrownBy(() -> ControlServer.open(folder, "a", (_, _) -> 0))
        .hasMessageContaining("must be a folder owned by the current user");
  }

  @Test
  void a_second_server_of_the_same_name_gets_a_number() {
    try (var first = ControlServer.open(folder, "a", (_, _) -> 0);
        var second = ControlServer.open(folder, "a", (_, _) -> 5)) {
      assertThat(first.name()).isEqualTo("a");
      assertThat(second.name()).isEqualTo("a-2");
      assertThat(folder.names()).containsExactly("a", "a-2");
      assertThat(ask("a-2", ControlRequest.of(ControlRequest.Kind.LIST))).hasValue(5);
    }
    assertThat(folder.names()).isEmpty();
  }

  @Test
  void the_socket_of_a_killed_process_is_removed() throws IOException {
    ControlServer.open(folder, "other", (_, _) -> 0).close();
    try (var dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(folder.socket("a")));
    }
    assertThat(folder.socket("a")).exists();
    assertThat(folder.names()).isEmpty();
    assertThat(folder.socket("a")).doesNotExist();
  }

  @Test
  void an_error_of_the_handler_is_reported_to_the_client() {
    ControlServer.Handler broken =
        (_, _) -> {
          throw new IllegalStateException("it broke");
        };
    try (var server = ControlServer.open(folder, "a", broken)) {
      assertThat(ask(server.name(), ControlRequest.of(ControlRequest.Kind.HEAL))).hasValue(4);
    }
    assertThat(errors.toString()).contains("it broke");
  }

  @Test
  void an_invalid_request_is_refused() throws IOException {
    try (var server = ControlServer.open(folder, "a", (_, _) -> 0);
        var client = SocketChannel.open(UnixDomainSocketAddress.of(folder.socket(server.name())))) {
      client.write(ByteBuffer.wrap("{\"ask\":\"nonsense\"}\n".getBytes(StandardCharsets.UTF_8)));
      var answer = ByteBuffer.allocate(10_000);
      while (client.read(answer) >= 0) {
        // Until the server closes the connection.
      }
      assertThat(new String(answer.array(), 0, answer.position(), StandardCharsets.UTF_8))
          .contains("unknown request")
          .contains("\"code\":2");
    }
  }

  @Test
  void closing_waits_for_the_answers_of_accepted_requests() throws InterruptedException {
    var accepted = new CountDownLatch(1);
    var end = new CountDownLatch(1);
    var server =
        ControlServer.open(
            folder,
            "a",
            (_, _) -> {
              accepted.countDown();
              await(end);
              return 0;
            });
    var code = new int[] {-1};
    Thread client =
        Thread.ofVirtual()
            .start(() -> code[0] = ask("a", ControlRequest.of(ControlRequest.Kind.END)).orElse(-2));
    assertThat(accepted.await(10, TimeUnit.SECONDS)).isTrue();
    Thread closing = Thread.ofVirtual().start(server::close);
    end.countDown();
    closing.join();
    client.join();
    assertThat(code[0]).isZero();
  }

  @Test
  void without_an_answer_there_is_no_exit_code() {
    assertThat(ask("nobody", ControlRequest.of(ControlRequest.Kind.LIST))).isEmpty();
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
