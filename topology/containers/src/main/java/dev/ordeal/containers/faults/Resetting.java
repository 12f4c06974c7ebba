package dev.ordeal.containers.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.containers.links.Toxics;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.machine.ExecAnswer;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resets connections: the kernel destroys the sockets of the links, so that the source gets a RST
 * at once, even on an idle connection, and the destination sees its side closed. Where the kernel
 * cannot, toxic {@code reset_peer} is added for a moment, which resets only connections on which
 * data arrive. A test connection shows the effect.
 */
final class Resetting {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The kernel resets at once, or cannot. */
  private static final Duration SOON = Duration.ofMillis(300);

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private Resetting() {}

  static AppliedFault apply(FaultContext context, Reset fault) throws IOException {
    Link first = LinkCheck.best(context, fault.links());
    try (Socket testConnection = new Socket()) {
      testConnection.connect(context.links().listen(first).socketAddress(), 2000);
      context.world().sleep(PAUSE);
      String means = "sockets destroyed";
      destroy(context, fault.links());
      Optional<String> seen = outcome(testConnection, SOON);
      if (seen.isEmpty()) {
        means = "toxic reset_peer";
        seen = resetByToxics(context, fault.links(), testConnection);
      }
      Optional<String> effect = seen.map(outcome -> outcome + " on " + first);
      return InjectedFault.momentary(
          context.world(), fault, means, () -> effect, "nothing to heal: new connections work");
    }
  }

  private static void destroy(FaultContext context, List<Link> links) throws IOException {
    List<String> command = new ArrayList<>(List.of("ss", "-tK", "state", "established", "("));
    for (Link link : links) {
      if (!command.getLast().equals("(")) {
        command.add("or");
      }
      command.add("src");
      command.add(context.links().listen(link).toString());
    }
    command.add(")");
    ExecAnswer answer =
        context.links().toxiproxy().exec("root", LIMIT, command.toArray(String[]::new));
    if (!answer.ok()) {
      throw new IOException(answer.describe());
    }
  }

  private static Optional<String> resetByToxics(
      FaultContext context, List<Link> links, Socket testConnection) throws IOException {
    Toxics toxics = new Toxics(context.links(), context.uniqueName("reset"));
    try {
      for (Link link : links) {
        toxics.add(
            link,
            ToxicDirection.UPSTREAM,
            (list, name, direction) -> list.resetPeer(name, direction, 0));
      }
      testConnection.getOutputStream().write(0);
      context.world().sleep(PAUSE);
      // Before the toxics are removed: on a busy machine Toxiproxy may not have read the byte yet.
      return outcome(testConnection, LIMIT);
    } finally {
      toxics.remove();
    }
  }

  private static Optional<String> outcome(Socket testConnection, Duration limit)
      throws IOException {
    try {
      testConnection.setSoTimeout((int) limit.toMillis());
      return effectIf(testConnection.getInputStream().read() < 0, "an open connection was closed");
    } catch (SocketTimeoutException e) {
      return Optional.empty();
    } catch (SocketException e) {
      return Optional.of("an open connection was reset");
    }
  }
}
