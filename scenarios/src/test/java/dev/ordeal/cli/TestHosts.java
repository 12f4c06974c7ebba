package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.live.machine.ExecAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Containers that stand for a user's machines, in a network without a way out. The reaper knows
 * them.
 */
final class TestHosts implements AutoCloseable {
  static final Duration LIMIT = Duration.ofMinutes(10);

  private final ContainerEngine engine = ContainerEngine.connect();
  private final String name = ContainerNames.unique("hosts");
  private final OwnNetwork network =
      OwnNetwork.createInternal(engine, name, ContainerEngine.labels(name));
  private final List<String> containers = new ArrayList<>();

  String address(int host) {
    return network.range().address(host);
  }

  /** Its address ends in 10 + {@code number}. The arguments are those of {@code docker run}. */
  void start(int number, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "docker",
                "run",
                "--detach",
                "--name=" + name + number,
                "--network=" + name,
                "--dns=127.0.0.1",
                "--ip=" + address(10 + number),
                "--tmpfs=/var/lib/postgresql/data:uid=999"));
    ContainerEngine.labels(name)
        .forEach((key, value) -> command.add("--label=" + key + "=" + value));
    command.addAll(List.of(arguments));
    containers.add(name + number);
    local(command.toArray(String[]::new));
  }

  /** The output of a script, which must succeed. */
  String on(int number, String user, String script) {
    ExecAnswer answer = engine.exec(name + number, user, LIMIT, "bash", "-ec", script);
    assertThat(answer.ok()).as(answer.describe()).isTrue();
    return answer.output().strip();
  }

  static void local(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Override
  public void close() {
    containers.forEach(engine::remove);
    network.close();
  }
}
