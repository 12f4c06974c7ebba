package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.StoreAccess;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Connects to the configured members. A reload can change them, credentials and certificates. */
public final class ZooKeeperAccess implements StoreAccess<ZooKeeperSection> {
  private final World world;
  private final TaskGroup tasks;
  private final ZooKeeperStore store;
  private ZooKeeperSection settings;
  private List<String> certificates = List.of();

  public ZooKeeperAccess(
      World world, ZooKeeperSection settings, TaskGroup tasks, String namespace, String scope) {
    this.world = world;
    this.tasks = tasks;
    this.settings = settings;
    ClientSecurity.Source security;
    try {
      certificates = contents(settings);
      ClientSecurity loaded = ClientSecurity.of(settings);
      security = () -> loaded;
    } catch (IOException e) {
      // Every attempt to connect reports the error, until the files are correct.
      security = () -> ClientSecurity.of(settings);
    }
    this.store =
        new ZooKeeperStore(
            world, members(settings, security), tasks, settings.chroot() + "/" + namespace, scope);
  }

  @Override
  public KeyValueStore store() {
    return store;
  }

  /** If neither the settings nor the certificate files have changed, the connections stay open. */
  @Override
  public synchronized void use(ZooKeeperSection fresh) throws IOException {
    if (!fresh.chroot().equals(settings.chroot())) {
      throw new IOException("the path in zookeeper.hosts cannot change without a restart");
    }
    List<String> files = contents(fresh);
    if (fresh.equals(settings) && files.equals(certificates)) {
      return;
    }
    ClientSecurity security = ClientSecurity.of(fresh);
    store.use(members(fresh, () -> security), FIRST_ANSWER);
    settings = fresh;
    certificates = files;
  }

  private List<ZooKeeperMember> members(ZooKeeperSection section, ClientSecurity.Source security) {
    return section.hosts().stream()
        .map(address -> new ZooKeeperMember(world, tasks, address, security))
        .toList();
  }

  private static List<String> contents(ZooKeeperSection section) throws IOException {
    TlsFiles tls = section.tls().orElse(TlsFiles.NONE);
    List<String> contents = new ArrayList<>();
    for (Path file :
        Stream.of(tls.authorities(), tls.certificate(), tls.key())
            .flatMap(Optional::stream)
            .toList()) {
      contents.add(Files.readString(file));
    }
    return contents;
  }
}
