package dev.ordeal.containers.faults;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.sessions.ClientAddresses;
import dev.ordeal.live.sessions.ProtocolGreetings;
import dev.ordeal.live.store.LiveStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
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

  /** A store member also closes a peer's connection on which nothing arrives, after 500 ms. */
  private static final int CLOSE_MILLIS = 250;

  /** How a connection attempt ended. */
  enum Response {
    ANSWERS,
    STALLS,
    REFUSES,
    SILENT
  }

  /**
   * The answer to one request: the sizes of its pieces, and the time until the last one; without
   * any, until the connection was closed.
   */
  record Reply(List<Integer> pieces, long nanos) {}

  private LinkCheck() {}

  /** Whether the server behind {@code link} answers a check; otherwise it closes the connection. */
  static boolean answers(FaultContext context, Link link) {
    return ping(context, link).isPresent();
  }

  /** The one of {@code links} on which a check shows most. */
  static Link best(FaultContext context, List<Link> links) {
    return links.stream()
        .filter(link -> answers(context, link))
        .findFirst()
        .or(() -> links.stream().filter(link -> listens(context, link)).findFirst())
        .orElse(links.getFirst());
  }

  /**
   * The links on which a stall can be told from the normal state. A stall holds back data, but not
   * the closing of a connection; and a server of unknown purpose may speak first, or not listen.
   */
  static List<Link> showingStall(FaultContext context, List<Cut.Flow> flows) {
    List<Cut.Flow> showing =
        flows.stream()
            .filter(flow -> !PortPurposes.isOther(flow.link().port()))
            .filter(flow -> listens(context, flow.link()))
            .filter(flow -> flow.requests() || answers(context, flow.link()))
            .toList();
    return (showing.isEmpty() ? flows : showing).stream().map(Cut.Flow::link).distinct().toList();
  }

  private static boolean listens(FaultContext context, Link link) {
    return store(context).alwaysListens(link.port());
  }

  /**
   * Returns {@code description} when every one of {@code links} responds as expected. A stall
   * cannot show on a link whose server is down, so the other links decide.
   */
  static Optional<String> all(
      FaultContext context, List<Link> links, Response expected, String description)
      throws IOException {
    List<Future<Response>> responses = new ArrayList<>();
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Link link : links) {
        responses.add(executor.submit(() -> response(context, link)));
      }
    }
    int seen = 0;
    for (int i = 0; i < links.size(); i++) {
      try {
        Response response = responses.get(i).get();
        boolean isServerDown = response == Response.REFUSES && answers(context, links.get(i));
        if (response == expected) {
          seen++;
        } else if (expected != Response.STALLS || !isServerDown) {
          return Optional.empty();
        }
      } catch (ExecutionException e) {
        throw new IOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException(e);
      }
    }
    return seen == 0 && !links.isEmpty()
        ? Optional.empty()
        : Optional.of(description + " on " + seen + (seen == 1 ? " link" : " links"));
  }

  static Response response(FaultContext context, Link link) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(context.links().listen(link).socketAddress(), CONNECT_MILLIS);
      socket.setSoTimeout(answers(context, link) ? ANSWER_MILLIS : CLOSE_MILLIS);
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
      return new Reply(pieces, (pieces.isEmpty() ? System.nanoTime() : end) - begin);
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

  private static byte[] request(FaultContext context, Link link) {
    return ping(context, link).orElseGet(LinkCheck::invalidRequest);
  }

  /** A request that the server behind the link answers at once. */
  private static Optional<byte[]> ping(FaultContext context, Link link) {
    EnvironmentPlan plan = context.plan();
    if (ServicePorts.carriesSql(link.port())) {
      var request = new ByteArrayOutputStream();
      if (ClientAddresses.areSentOn(plan, link)) {
        request.writeBytes(ProtocolGreetings.proxyHeader(ClientAddresses.of(0)));
      }
      request.writeBytes(ProtocolGreetings.startup());
      return Optional.of(request.toByteArray());
    }
    boolean isHttp =
        link.port() == ServicePorts.REST
            || link.port() == ServicePorts.PROXY_STATISTICS
            || PortPurposes.isOther(link.port());
    boolean hasTls =
        plan.security().tls().isPresent() && (isHttp || store(context).hasTlsOn(link.port()));
    return (isHttp
            ? Optional.of(ProtocolGreetings.httpGet("/patroni"))
            : store(context).ping(plan, link.port()))
        .map(plain -> hasTls ? ProtocolGreetings.tlsHello() : plain);
  }

  private static LiveStore store(FaultContext context) {
    return LiveStores.of(context.plan().store().kind());
  }

  /** Every number in it is -1, which is no type, version or member ID in a store's protocols. */
  private static byte[] invalidRequest() {
    byte[] request = new byte[20];
    Arrays.fill(request, (byte) -1);
    return request;
  }
}
