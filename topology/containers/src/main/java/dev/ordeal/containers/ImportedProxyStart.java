package dev.ordeal.containers;

import dev.ordeal.containers.configuration.HaproxyRefusal;
import dev.ordeal.containers.configuration.ImportedHaproxyConfiguration;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.live.probes.RuntimeSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Waits until HAProxy has accepted or refused a user's file. */
final class ImportedProxyStart {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(1);

  private ImportedProxyStart() {}

  /**
   * @throws UnsupportedProject with HAProxy's message if it refuses the file
   */
  static void await(
      MemberContainer proxy, RuntimeSocket socket, ImportedHaproxyConfiguration file, Wait wait) {
    wait.until(
        proxy.name() + " to load haproxy.cfg",
        () -> {
          if (socket.clearCounters(CALL_LIMIT)) {
            return List.of();
          }
          if (proxy.status().equals("exited")) {
            throw HaproxyRefusal.in(log(proxy), file)
                .map(EnvironmentFailed.class::cast)
                .orElseGet(() -> new EnvironmentFailed(proxy.name() + " exited; see its log"));
          }
          return List.of("its runtime socket does not answer");
        });
  }

  private static String log(MemberContainer proxy) {
    try {
      Path file = Files.createTempFile("ordeal-proxy", ".log");
      try {
        ContainerEngine.connect().log(proxy.id(), Instant.EPOCH, file);
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new EnvironmentFailed("could not read the log of " + proxy.name(), e);
    }
  }
}
