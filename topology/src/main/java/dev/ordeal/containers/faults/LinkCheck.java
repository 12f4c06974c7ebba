package dev.ordeal.containers.faults;

import dev.ordeal.containers.store.ContainerStore;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Connects to the address of a link as its source does, and reports the response. */
final class LinkCheck {
  private static final int CONNECT_MILLIS = 400;
  private static final int ANSWER_MILLIS = 800;

  /** How a connection attempt ended. */
  enum Response {
    ANSWERS,
    STALLS,
    REFUSES,
    SILENT
  }

  /** The answer to one request: the sizes of its pieces, and the time until the last one. */
  record Reply(List<Integer> pieces, long nanos) {}

  private LinkCheck() {}

  /** Returns {@code description} when every one of {@code affected} responds as expected. */
  static Optional<String> all(
      FaultContext context, List<Link> affected, Response expected, String description)
      throws IOException {
    // A server of unknown purpose may speak first, or not listen now, which looks like no stall.
    List<Link> known =
        affected.stream().filter(link -> !ServicePorts.isOther(link.port())).toList();
    List<Link> links = expected == Response.STALLS && !known.isEmpty() ? known : affected;
    List<Future<Response>> responses = new ArrayList<>();
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Link link : links) {
        responses.add(executor.submit(() -> response(context, link)));
      }
    }
    for (Future<Response> response : responses) {
      try {
        if (response.get() != expected) {
          return Optional.empty();
        }
      } catch (ExecutionException e) {
        throw new IOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException(e);
      }
    }
    return Optional.of(
        description + " on " + links.size() + (links.size() == 1 ? " link" : " links"));
  }

  static Response response(FaultContext context, Link link) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(context.links().listen(link).socketAddress(), CONNECT_MILLIS);
      socket.setSoTimeout(ANSWER_MILLIS);
      socket.getOutputStream().write(request(context, link));
      try {
        return socket.getInputStream().read() < 0 ? Response.REFUSES : Response.ANSWERS;
      } catch (SocketTimeoutException e) {
        return Response.STALLS;
      }
    } catch (SocketTimeoutException e) {
      return Response.SILENT;
    } catch (ConnectException e) {
      return Response.REFUSES;
    }
  }

  /** Sends one request and reads until the answer ends or pauses. */
  static Reply reply(FaultContext context, Link link, int limitMillis) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(context.links().listen(link).socketAddress(), limitMillis);
      socket.setSoTimeout(limitMillis);
      long begin = System.nanoTime();
      socket.getOutputStream().write(request(context, link));
      List<Integer> pieces = new ArrayList<>();
      byte[] buffer = new byte[65536];
      long end = begin;
      int count;
      while ((count = readSome(socket, buffer, pieces.isEmpty())) > 0) {
        pieces.add(count);
        end = System.nanoTime();
      }
      return new Reply(pieces, end - begin);
    }
  }

  private static int readSome(Socket socket, byte[] buffer, boolean first) throws IOException {
    try {
      int count = socket.getInputStream().read(buffer);
      socket.setSoTimeout(300);
      return count;
    } catch (SocketTimeoutException e) {
      if (first) {
        throw e;
      }
      return -1;
    }
  }

  /** A request that the server behind the link answers at once. */
  private static byte[] request(FaultContext context, Link link) {
    if (ServicePorts.carriesSql(link.port())) {
      return startupMessage();
    }
    return link.port() == ServicePorts.REST
        ? get("/patroni")
        : ContainerStore.of(context.plan().store().kind()).ping();
  }

  private static byte[] get(String path) {
    return ("GET " + path + " HTTP/1.0\r\nHost: ordeal\r\n\r\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * The first message of PostgreSQL's protocol 3.0; the server answers with a request for
   * authentication.
   */
  private static byte[] startupMessage() {
    byte[] pairs =
        "user\0ordeal\0database\0ordeal\0application_name\0ordeal probe\0\0"
            .getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(8 + pairs.length)
        .putInt(8 + pairs.length)
        .putInt(196_608)
        .put(pairs)
        .array();
  }
}
