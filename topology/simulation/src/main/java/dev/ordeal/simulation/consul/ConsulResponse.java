package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi;

/** The answer to a {@link Request}. */
sealed interface ConsulResponse {
  Failed NO_LEADER = new Failed("No cluster leader");
  Failed NO_SERVERS = new Failed("No known Consul servers");
  Failed NOT_LEADER = new Failed("node is not the leader");
  Failed CONNECTION_LOST = new Failed("rpc error making call: EOF");

  /** The request may still be committed. */
  Failed LEADERSHIP_LOST = new Failed("leadership lost while committing log");

  record Listed(ConsulApi.Listing listing) implements ConsulResponse {}

  record Transacted(ConsulApi.Outcome outcome) implements ConsulResponse {}

  record Created(String session) implements ConsulResponse {}

  record Renewed(boolean exists) implements ConsulResponse {}

  /** A command without a result was applied. */
  record Done() implements ConsulResponse {}

  /** HTTP status 500 with Consul's text. */
  record Failed(String text) implements ConsulResponse {}
}
