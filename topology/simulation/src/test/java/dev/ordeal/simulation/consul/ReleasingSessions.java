package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi;

/** Gives the sessions of a simulated client Consul's default behavior. */
public final class ReleasingSessions {
  private ReleasingSessions() {}

  public static ConsulApi in(ConsulApi original) {
    var api = (HttpApi) original;
    return new HttpApi(
        api.world(), api.agent(), SessionSettings.Behavior.RELEASE, api.agentDelay());
  }
}
