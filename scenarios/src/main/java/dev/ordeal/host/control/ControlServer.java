package dev.ordeal.host.control;

import dev.ordeal.terminal.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/**
 * Accepts requests to the process that hosts an environment. Each client sends one request; several
 * clients are served at once.
 */
public final class ControlServer implements AutoCloseable {
  private static final long LAST_REPLY_SECONDS = 10;

  private final String name;
  private final Path socket;
  private final ServerSocketChannel serverChannel;
  private final Handler handler;
  private final ExecutorService clientThreads = Executors.newVirtualThreadPerTaskExecutor();

  /** Handles requests. */
  public interface Handler {
    /**
     * Called in a separate thread for each client.
     *
     * @param replies receives lines and problems, never an exit
     * @return the exit code for the client
     */
    int answer(ControlRequest request, Consumer<ControlReply> replies);
  }

  private ControlServer(
      String name, Path socket, ServerSocketChannel serverChannel, Handler handler) {
    this.name = name;
    this.socket = socket;
    this.serverChannel = serverChannel;
    this.handler = handler;
  }

  /**
   * Opens a server with the requested name, or with the first free one with a suffix: {@code
   * name-2}, {@code name-3}, …
   *
   * @throws UncheckedIOException when no socket can be made
   */
  public static ControlServer open(
      ControlSocketFolder folder, String requestedName, Handler handler) {
    String baseName = requestedName.replaceAll("[^A-Za-z0-9_-]", "_");
    try {
      folder.prepare();
      String name = baseName;
      for (int number = 2; ControlSocketFolder.isListening(folder.socket(name)); number++) {
        name = baseName + "-" + number;
      }
      Path socket = folder.socket(name);
      var serverChannel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      try {
        serverChannel.bind(UnixDomainSocketAddress.of(socket));
      } catch (BindException e) {
        serverChannel.close();
        throw new IOException("another environment is starting under the same name; try again", e);
      }
      var server = new ControlServer(name, socket, serverChannel, handler);
      server.clientThreads.execute(server::acceptClients);
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException("could not create a control socket in " + folder.path(), e);
    }
  }

  /** The name by which clients select this environment. */
  public String name() {
    return name;
  }

  private void acceptClients() {
    try {
      while (true) {
        SocketChannel client = serverChannel.accept();
        clientThreads.execute(() -> serve(client));
      }
    } catch (ClosedChannelException closed) {
      // The server was closed.
    } catch (IOException e) {
      throw new UncheckedIOException("could not accept connections at " + socket, e);
    }
  }

  private void serve(SocketChannel client) {
    try (client;
        var lines = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8));
        var out = new PrintWriter(Channels.newWriter(client, StandardCharsets.UTF_8))) {
      String line = lines.readLine();
      if (line != null) {
        Consumer<ControlReply> replies =
            reply -> {
              synchronized (out) {
                out.println(reply.line());
                out.flush();
              }
            };
        replies.accept(ControlReply.exit(answer(line, replies)));
      }
    } catch (IOException disconnected) {
      // The client has disconnected; its request is completed anyway.
    }
  }

  private int answer(String line, Consumer<ControlReply> replies) {
    ControlRequest request;
    try {
      request = ControlRequest.parse(line);
    } catch (JacksonException e) {
      replies.accept(
          new ControlReply(
              ControlReply.Kind.PROBLEM,
              "ordeal: unknown request; use the version of Ordeal that started the environment",
              0));
      return ExitCode.BAD_INPUT.number();
    }
    try {
      return handler.answer(request, replies);
    } catch (RuntimeException e) {
      replies.accept(
          new ControlReply(ControlReply.Kind.PROBLEM, "ordeal: the request failed: " + e, 0));
      return ExitCode.COULD_NOT_RUN.number();
    }
  }

  /** Stops accepting clients and waits until the accepted ones have their answers. Idempotent. */
  @Override
  public void close() {
    try {
      serverChannel.close();
      Files.deleteIfExists(socket);
      clientThreads.shutdown();
      if (!clientThreads.awaitTermination(LAST_REPLY_SECONDS, TimeUnit.SECONDS)) {
        clientThreads.shutdownNow();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not close " + socket, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
