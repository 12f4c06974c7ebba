package dev.ordeal.containers.links;

import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.Toxic;
import eu.rekawek.toxiproxy.model.ToxicList;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls Toxiproxy by its own client, each call with a limit: the client itself has none, and the
 * removal of a toxic that holds data may block for seconds, together with every other call.
 */
public final class Toxiproxy implements AutoCloseable {
  private static final int PORT = 8474;

  private final ToxiproxyClient client;
  private final Map<String, Proxy> proxies = new ConcurrentHashMap<>();
  private final TaskGroup calls;

  /** Adds one toxic to a list. */
  interface ToxicAdder {
    void addTo(ToxicList toxics) throws IOException;
  }

  private interface ToxicChange {
    void applyTo(Toxic toxic) throws IOException;
  }

  /** One call, or several that belong together. */
  private interface Call<T> {
    T make() throws IOException;
  }

  /** A call without an answer. */
  private interface Action {
    void run() throws IOException;
  }

  Toxiproxy(String address, World world) {
    this(address, PORT, world);
  }

  Toxiproxy(String address, int port, World world) {
    this.client = new ToxiproxyClient(address, port);
    this.calls = world.group("toxiproxy");
  }

  /** Whether the API answers within {@code limit}. */
  public boolean answers(Duration limit) {
    try {
      return !within(limit, client::version).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /** Creates a proxy that listens on one address and port and forwards to another. */
  void create(String name, String listen, String upstream, Duration limit) throws IOException {
    proxies.put(name, within(limit, () -> client.createProxy(name, listen, upstream)));
  }

  /** Enables or disables a proxy; disabling closes its connections and its port. */
  void enable(String proxy, boolean enabled, Duration limit) throws IOException {
    Proxy known = proxy(proxy);
    run(limit, enabled ? known::enable : known::disable);
  }

  void add(String proxy, ToxicAdder toxic, Duration limit) throws IOException {
    ToxicList toxics = proxy(proxy).toxics();
    run(limit, () -> toxic.addTo(toxics));
  }

  /** Makes a toxic pass everything on; one that is not there is no error. */
  void disarm(String proxy, String toxic, Duration limit) throws IOException {
    change(proxy, toxic, found -> found.setToxicity(0), limit);
  }

  /** Removes a toxic; one that is not there is no error. */
  void remove(String proxy, String toxic, Duration limit) throws IOException {
    change(proxy, toxic, Toxic::remove, limit);
  }

  private void change(String proxy, String toxic, ToxicChange change, Duration limit)
      throws IOException {
    ToxicList toxics = proxy(proxy).toxics();
    run(
        limit,
        () -> {
          for (Toxic each : toxics.getAll()) {
            if (each.getName().equals(toxic)) {
              change.applyTo(each);
            }
          }
        });
  }

  /** The names of the toxics on a proxy. */
  List<String> toxics(String proxy, Duration limit) throws IOException {
    ToxicList toxics = proxy(proxy).toxics();
    return within(limit, () -> toxics.getAll().stream().map(Toxic::getName).toList());
  }

  /** Enables every proxy and removes every toxic. */
  void reset(Duration limit) throws IOException {
    run(limit, client::reset);
  }

  private Proxy proxy(String name) throws IOException {
    Proxy proxy = proxies.get(name);
    if (proxy == null) {
      throw new IOException("there is no link " + name);
    }
    return proxy;
  }

  private void run(Duration limit, Action action) throws IOException {
    within(
        limit,
        () -> {
          action.run();
          return action;
        });
  }

  private <T> T within(Duration limit, Call<T> call) throws IOException {
    var answer = new CompletableFuture<T>();
    Task task =
        calls.spawn(
            "call",
            () -> {
              try {
                answer.complete(call.make());
              } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
              }
            });
    if (!task.join(limit)) {
      throw new IOException("Toxiproxy did not answer within " + limit.toMillis() + " ms");
    }
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw new IOException("Toxiproxy: " + e.getCause(), e.getCause());
    }
  }

  @Override
  public void close() {
    calls.kill();
  }
}
