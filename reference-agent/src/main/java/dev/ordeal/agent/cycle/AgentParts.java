package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.world.World;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The components of an agent.
 *
 * @param addresses {@code conn_url}, {@code api_url} and, where there is one, {@code proxy_url}
 * @param tags read in every cycle, since a reload of the file may change them
 * @param canBootstrap whether the configuration file says how to bootstrap a cluster
 * @param bootstrapConfiguration the first value of the key {@code config}
 * @param watchdog resets the machine if nothing else has stopped the server
 * @param reload reloads the agent's configuration files; invalid settings are logged and ignored
 * @param onExit called with the exit code when the agent decides to exit
 */
public record AgentParts(
    World world,
    Policy policy,
    MemberIdentity identity,
    Map<String, String> addresses,
    Supplier<Tags> tags,
    boolean canBootstrap,
    Map<String, Object> bootstrapConfiguration,
    SettingsReader settings,
    Dcs dcs,
    Postgres postgres,
    Peers peers,
    GuardianControl guard,
    Watchdog watchdog,
    AgentMessages log,
    Runnable reload,
    java.util.function.IntConsumer onExit) {}
