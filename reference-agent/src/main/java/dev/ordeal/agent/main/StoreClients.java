package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.etcd.EtcdSection;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.consul.ConsulAccess;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.etcd.EtcdAccess;
import dev.ordeal.agent.store.ClusterKeys;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.StoreAccess;
import dev.ordeal.agent.tls.OutgoingTls;
import dev.ordeal.agent.zookeeper.ZooKeeperAccess;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** Creates the client of the configured store; the libraries of the others are never loaded. */
final class StoreClients {
  private StoreClients() {}

  /**
   * @throws IOException if the section's credentials or TLS files are invalid, or the cluster uses
   *     etcd's v2 API
   */
  static StoreAccess<DcsSection> connect(
      World world, LocalConfiguration node, TaskGroup tasks, AgentMessages log) throws IOException {
    return switch (node.dcs()) {
      case EtcdSection section -> {
        var access =
            new EtcdAccess(
                world,
                Wiring.etcd(withReadableFiles(section)),
                tasks,
                node.namespace(),
                node.scope());
        if (section.meansVersion2()) {
          access.requireNoVersion2Keys(
              ClusterKeys.of(node.namespace(), node.scope()).prefix(), log::warning);
        }
        yield new Chosen<>(access, fresh -> Wiring.etcd((EtcdSection) fresh));
      }
      case ConsulSection section ->
          new Chosen<>(
              new ConsulAccess(
                  world, section, tasks, node.namespace(), node.scope(), node.name(), log),
              ConsulSection.class::cast);
      case ZooKeeperSection section ->
          new Chosen<>(
              new ZooKeeperAccess(world, section, tasks, node.namespace(), node.scope()),
              ZooKeeperSection.class::cast);
      default -> throw new IllegalStateException("no client for " + node.dcs().kind().names());
    };
  }

  /** The client library would fail at the first call, with an unchecked exception. */
  private static EtcdSection withReadableFiles(EtcdSection section) throws IOException {
    TlsFiles files = section.tls();
    if (section.https()
        || section.endpoints().stream().anyMatch(each -> "https".equals(each.getScheme()))) {
      try {
        OutgoingTls.of(
            files.certificate(), files.key(), Optional.empty(), files.authorities(), false);
      } catch (IOException e) {
        throw new IOException(
            "could not load the TLS files of section etcd3: "
                + e.getMessage()
                + "; check their paths, permissions and format",
            e);
      }
    }
    return section;
  }

  /**
   * @param settings converts a reloaded section, which is always of the same kind
   */
  private record Chosen<S>(StoreAccess<S> access, Function<DcsSection, S> settings)
      implements StoreAccess<DcsSection> {
    @Override
    public KeyValueStore store() {
      return access.store();
    }

    @Override
    public void use(DcsSection fresh) throws IOException {
      access.use(settings.apply(fresh));
    }
  }
}
