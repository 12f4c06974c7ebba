package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DrillCommands;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.ExistingPlan;
import dev.ordeal.world.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the command of a fault, or its undo, on this machine. Values reach it only as variables. */
record FaultScript(ExistingPlan plan, DrillCommands commands, UndoJournal.Entry entry) {
  /** sudo would drop the variable that tells the script which connection to spare. */
  private static final String REMOTE =
      "sh -c 'if [ $(id -u) = 0 ]; then exec sh -s $SSH_CONNECTION; else exec sudo -n sh -s"
          + " $SSH_CONNECTION; fi'";

  /** Higher ones mean a signal, or that ssh has lost its connection. */
  private static final int LAST_OWN_STATUS = 128;

  private static final List<String> SSH_OPTIONS =
      List.of("-T", "-oBatchMode=yes", "-oConnectTimeout=10", "-oServerAliveInterval=5", "--");

  /**
   * @throws IOException with one line, if it fails or does not end in time
   */
  void run(boolean undoes) throws IOException {
    DrillFault fault = entry.fault().orElseThrow();
    String host = entry.host();
    Map<String, String> variables =
        new TreeMap<>(
            Map.of(
                "ORDEAL_ID",
                entry.id(),
                "ORDEAL_MEMBER",
                entry.member(),
                "ORDEAL_HOST",
                host,
                "ORDEAL_PEERS",
                String.join(" ", entry.peers()),
                "ORDEAL_DEADLINE",
                "" + commands.deadline().toSeconds()));
    DrillCommands.Scripts own = commands.own().get(fault);
    if (!entry.shipped()) {
      if (own == null) {
        throw new IOException("the environment file no longer has its command");
      }
      execute(
          List.of("sh", "-es"),
          variables,
          "{\n" + (undoes ? own.undo() : own.run()) + "\n} </dev/null\n");
    } else {
      execute(
          Stream.of(commands.ssh(), SSH_OPTIONS, List.of(host, REMOTE))
              .flatMap(List::stream)
              .toList(),
          Map.of(),
          shipped(fault, undoes, variables));
    }
  }

  private String shipped(DrillFault fault, boolean undoes, Map<String, String> variables)
      throws IOException {

    variables.putAll(
        Map.of(
            "action",
            undoes ? "undo" : "apply",
            "fault",
            fault.word(),
            "unit",
            commands.unit().replaceFirst("\\.service$", "") + ".service",
            "identifier",
            plan.systemIdentifier().orElse(""),
            "sensor_ports",
            Stream.ofNullable(plan.members().get(entry.member()))
                .flatMap(member ->
                    Stream.concat(Stream.of(member.postgresql()), member.restApi().stream()))
                .map(address -> address.replaceFirst(".*:", ""))
                .collect(Collectors.joining(","))));
    var script = new StringBuilder();
    variables.forEach((name, value) ->
        script.append(name).append("='").append(value.replace("'", "'\\''")).append("'\n"));
    try (InputStream text =
        Objects.requireNonNull(FaultScript.class.getResourceAsStream("systemd-fault.sh"))) {
      return script + new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void execute(List<String> words, Map<String, String> variables, String input)
      throws IOException {
    var builder =
        new ProcessBuilder(words)
            .directory(commands.file().resolveSibling("").toFile())
            .redirectErrorStream(true);
    builder.environment().putAll(variables);
    Process process = builder.start();
    var last = new AtomicReference<>("no output");
    Thread reader =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try (var stdin = process.outputWriter(StandardCharsets.UTF_8)) {
                stdin.write(input);
              } catch (IOException ended) {
                // Its exit status tells why.
              }
              try (var output = process.inputReader(StandardCharsets.UTF_8)) {
                output.lines().filter(line -> !line.isBlank()).forEach(last::set);
              } catch (IOException | UncheckedIOException killed) {
                // The lines so far have been read.
              }
            });
    try {
      if (!process.waitFor(commands.limit())) {
        throw new InterruptedIOException(
            "its command did not end within " + DurationText.of(commands.limit()));
      }
      if (process.exitValue() != 0) {
        reader.join(Duration.ofSeconds(1));
        String reason =
            "its command ended with status %d: %.300s".formatted(process.exitValue(), last.get());
        throw process.exitValue() > LAST_OWN_STATUS
            ? new InterruptedIOException(reason)
            : new IOException(reason);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      Stream.concat(Stream.of(process.toHandle()), process.descendants())
          .toList()
          .forEach(ProcessHandle::destroyForcibly);
    }
  }
}
