package dev.ordeal.agent.consul;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.StoreAccess;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.util.List;

/** Connects to the configured Consul agent. A reload can change all settings. */
public final class ConsulAccess implements StoreAccess<ConsulSection> {
  private final World world;
  private final ConsulStore store;

  /**
   * @param name of this member
   * @throws IOException if a certificate, the key or the token is invalid
   */
  public ConsulAccess(
      World world,
      ConsulSection settings,
      TaskGroup tasks,
      String namespace,
      String scope,
      String name,
      AgentMessages log)
      throws IOException {
    var agent = new ConsulAgent(world, settings);
    this.world = world;
    this.store = new ConsulStore(world, List.of(agent), tasks, namespace, scope, name, log);
    store.use(agent, settings);
  }

  @Override
  public KeyValueStore store() {
    return store;
  }

  /** Always connects again, since the certificate files may have changed. */
  @Override
  public void use(ConsulSection fresh) throws IOException {
    store.useWhenConnected(new ConsulAgent(world, fresh), fresh, FIRST_ANSWER);
  }
}
