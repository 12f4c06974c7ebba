package dev.ordeal.live.probes;

import dev.ordeal.environment.configuration.HaproxyAddress;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.live.inspection.RunningHaproxy;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.RunningService.Listener;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/** The ways to read the statistics of a user's HAProxy that its configuration offers. */
final class StatisticsSources {
  /** Relays listen from here downwards, below the ports of links and of clients. */
  private static final int FIRST_RELAY = 29_900;

  private static final Duration RELAY_INTERVAL = Duration.ofMillis(500);

  /** Returns the statistics as CSV. */
  @FunctionalInterface
  public interface Source {
    String read(Duration limit) throws IOException;

    /** Whether it may have to be asked again, because the first request only starts a relay. */
    default boolean isRelayed() {
      return false;
    }
  }

  private final RunningService service;
  private final String address;
  private final HaproxyProbe.Relay relay;
  private final List<Source> sources = new ArrayList<>();

  /**
   * @param address at which this machine reaches the service
   */
  StatisticsSources(
      RunningService service, RunningHaproxy haproxy, String address, HaproxyProbe.Relay relay) {
    this.service = service;
    this.address = address;
    this.relay = relay;
    for (RunningHaproxy.Page page : haproxy.pages()) {
      Stream.concat(
              page.logins().stream().map(Optional::of), Stream.of(Optional.<Credentials>empty()))
          .forEach(login -> add(page.address(), at -> page(at, page, login)));
    }
    for (HaproxyAddress socket : haproxy.runtimeSockets()) {
      add(socket, at -> new RuntimeSocket(at)::statistics);
    }
  }

  /** First those that need no relay. */
  List<Source> all() {
    return sources.stream().sorted(Comparator.comparing(Source::isRelayed)).toList();
  }

  private void add(HaproxyAddress place, Function<Endpoint, Source> source) {
    Optional<Listener> listener =
        service.listeners().stream()
            .filter(each -> place.port().equals(Optional.of(each.port())))
            .min(Comparator.comparing(Listener::isLoopback));
    if (listener.isPresent() && !listener.get().isLoopback()) {
      Endpoint local = listener.get().local();
      boolean any = local.address().equals(Listener.ANY);
      sources.add(source.apply(any ? new Endpoint(address, local.port()) : local));
    } else if (listener.isPresent() || place.port().isEmpty()) {
      String target = listener.map(each -> each.local().toString()).orElse(place.host());
      int port = FIRST_RELAY - sources.size();
      sources.add(
          new Relayed(source.apply(new Endpoint(address, port)), () -> relay.start(port, target)));
    }
  }

  private static Source page(Endpoint at, RunningHaproxy.Page page, Optional<Credentials> login) {
    var tls = Optional.of(ClientTls.ANONYMOUS).filter(_ -> page.tls()).map(ClientTls::context);
    var server = new HttpService(at, ConnectionSecurity.NONE, tls);
    return new StatisticsPage(server, page.uri(), login)::statistics;
  }

  /** The relay ends with the proxy's container, so a refused request starts it again. */
  private static final class Relayed implements Source {
    private final Source source;
    private final Runnable start;
    private final AtomicBoolean starting = new AtomicBoolean();

    Relayed(Source source, Runnable start) {
      this.source = source;
      this.start = start;
    }

    @Override
    public String read(Duration limit) throws IOException {
      try {
        return source.read(limit);
      } catch (ConnectException e) {
        if (starting.compareAndSet(false, true)) {
          Thread.ofVirtual().name("start a relay").start(this::start);
        }
        throw e;
      }
    }

    private void start() {
      try {
        start.run();
        Thread.sleep(RELAY_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        starting.set(false);
      }
    }

    @Override
    public boolean isRelayed() {
      return true;
    }
  }
}
