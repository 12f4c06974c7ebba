package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi;
import java.util.Map;

/** A member's response to a client. */
public sealed interface EtcdResponse {
  /** The entries below a prefix. */
  record Found(Map<String, EtcdMemberApi.Entry> entries, long revision) implements EtcdResponse {}

  /** A transaction was applied; {@code succeeded} where its conditions held. */
  record Transacted(boolean succeeded, long revision) implements EtcdResponse {}

  /** A lease and its TTL or remaining time. */
  record Leased(long lease, long seconds) implements EtcdResponse {}

  /** The lease does not exist. */
  record NoLease() implements EtcdResponse {}

  /** The member did not handle the request; another one may. */
  record Unavailable(String why) implements EtcdResponse {}
}
