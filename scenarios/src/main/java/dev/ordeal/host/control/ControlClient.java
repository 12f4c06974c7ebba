package dev.ordeal.host.control;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;

/** Sends a request to the process that hosts an environment, and prints its replies. */
public record ControlClient(ControlSocketFolder folder, String name) {
  /**
   * Prints the replies as they arrive.
   *
   * @return the exit code of the request; empty if the other process ended first
   */
  public OptionalInt send(ControlRequest request, PrintWriter out, PrintWriter errors) {
    try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(folder.socket(name)));
        var lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        var requests = new PrintWriter(Channels.newWriter(channel, StandardCharsets.UTF_8))) {
      requests.println(request.line());
      requests.flush();
      while (true) {
        Optional<ControlReply> reply =
            Optional.ofNullable(lines.readLine()).map(ControlReply::parse);
        if (reply.isEmpty()) {
          return OptionalInt.empty();
        }
        switch (reply.get().kind()) {
          case LINE -> out.println(reply.get().text());
          case PROBLEM -> errors.println(reply.get().text());
          case EXIT -> {
            return OptionalInt.of(reply.get().code());
          }
        }
        out.flush();
        errors.flush();
      }
    } catch (IOException disconnected) {
      return OptionalInt.empty();
    }
  }
}
