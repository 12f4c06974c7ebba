package dev.ordeal.agent.etcd;

import dev.ordeal.agent.store.StoreAccess;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Connects to the configured etcd members and those found by {@link MemberSearch}. A configuration
 * reload can change endpoints, user and certificates at runtime.
 */
public final class EtcdAccess implements StoreAccess<EtcdSettings> {
  /** Time that the start waits for members found by DNS. */
  private static final Duration FIRST_SEARCH = Duration.ofSeconds(2);

  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

  private final World world;
  private final TaskGroup tasks;
  private final ServiceRecords records;
  private final ExecutorService executor =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("etcd-", 0).factory());
  private final EtcdStore store;
  private Map<URI, EtcdMember> members;
  private EtcdSettings settings;
  private List<String> certificates = List.of();
  private int searches;

  public EtcdAccess(
      World world, EtcdSettings settings, TaskGroup tasks, String namespace, String scope) {
    this(world, settings, tasks, namespace, scope, new ServiceRecords("dns:"));
  }

  EtcdAccess(
      World world,
      EtcdSettings settings,
      TaskGroup tasks,
      String namespace,
      String scope,
      ServiceRecords records) {
    this.world = world;
    this.tasks = tasks;
    this.records = records;
    this.settings = settings;
    this.members = connect(settings.endpoints(), settings, Map.of());
    this.store = new EtcdStore(world, List.copyOf(members.values()), tasks, namespace, scope);
    try {
      certificates = contents(settings);
    } catch (IOException e) {
      // The first call reports the error; a later reload can still load the certificates.
    }
    search(settings);
    Moment end = world.monotonic().plus(FIRST_SEARCH);
    while (members().isEmpty() && world.monotonic().isBefore(end)) {
      world.sleep(CHECK_INTERVAL);
    }
  }

  @Override
  public EtcdStore store() {
    return store;
  }

  /**
   * Applies new settings. If neither they nor the certificate files have changed, the connections
   * stay open. Otherwise they stay in use while the first new one is opened, so that its handshake
   * and login do not delay the renewal of the lease.
   *
   * @throws IOException when the certificates are invalid; the old settings then stay in use
   */
  @Override
  public synchronized void use(EtcdSettings fresh) throws IOException {
    List<String> files = contents(fresh);
    if (fresh.equals(settings) && files.equals(certificates)) {
      return;
    }
    // The discovered members may be the only ones that still run.
    List<URI> endpoints =
        fresh.hasSameAddresses(settings) ? List.copyOf(members.keySet()) : fresh.endpoints();
    Map<URI, EtcdMember> connected = connect(endpoints, fresh, Map.of());
    try {
      connected.values().forEach(EtcdMember::prepare);
    } catch (IllegalArgumentException e) {
      connected.values().forEach(EtcdMember::close);
      throw new IOException(e.getMessage(), e);
    }
    store.useWhenConnected(List.copyOf(connected.values()), FIRST_ANSWER);
    members = connected;
    settings = fresh;
    certificates = files;
    search(fresh);
  }

  private synchronized void search(EtcdSettings usedSettings) {
    int number = ++searches;
    if (!usedSettings.onlyEndpoints() || usedSettings.domain().isPresent()) {
      var search = new MemberSearch(usedSettings, records, world);
      tasks.spawn(
          "discover etcd members",
          () -> search.run(this::members, found -> useFound(number, found)));
    }
  }

  /**
   * Returns once a member has confirmed that the v2 API has no keys below {@code prefix}. Like
   * Patroni at its start, it keeps asking while none answers.
   *
   * @throws IOException if there are such keys
   */
  public void requireNoVersion2Keys(String prefix, Consumer<String> warn) throws IOException {
    String reported = "";
    while (true) {
      List<String> failures = new ArrayList<>();
      for (EtcdMember member : members()) {
        Optional<String> failure = Version2Keys.requireNone(member.endpoint(), settings, prefix);
        if (failure.isEmpty()) {
          return;
        }
        failures.add(failure.get());
      }
      String warning =
          "waiting for etcd to confirm that the cluster does not use its v2 API "
              + failures
              + "; with section etcd3 instead of etcd, the agent does not wait";
      if (!warning.equals(reported)) {
        warn.accept(warning);
      }
      reported = warning;
      world.sleep(ASK_AGAIN);
    }
  }

  /** The members in use. */
  synchronized List<EtcdMember> members() {
    return List.copyOf(members.values());
  }

  /** Uses the members found; false if newer settings have started another search. */
  private synchronized boolean useFound(int search, List<URI> found) {
    if (search != searches) {
      return false;
    }
    if (!found.equals(List.copyOf(members.keySet()))) {
      members = connect(found, settings, members);
      store.use(List.copyOf(members.values()));
    }
    return true;
  }

  private Map<URI, EtcdMember> connect(
      List<URI> endpoints, EtcdSettings usedSettings, Map<URI, EtcdMember> before) {
    Map<URI, EtcdMember> connected = new LinkedHashMap<>();
    for (URI endpoint : endpoints) {
      EtcdMember known = before.get(endpoint);
      connected.put(
          endpoint,
          known == null ? new EtcdMember(endpoint, usedSettings, executor, world) : known);
    }
    return connected;
  }

  private static List<String> contents(EtcdSettings usedSettings) throws IOException {
    List<String> contents = new ArrayList<>();
    for (Path file :
        Stream.of(usedSettings.authority(), usedSettings.certificate(), usedSettings.key())
            .flatMap(each -> each.stream())
            .toList()) {
      contents.add(Files.readString(file));
    }
    return contents;
  }
}
