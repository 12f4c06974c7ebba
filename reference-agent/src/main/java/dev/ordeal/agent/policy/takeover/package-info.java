/**
 * Fast failover: standbys replace a silent leader without waiting for its lease, by taking away its
 * ability to acknowledge commits. {@code docs/agent/fast-failover.md} has the protocol. Pure.
 */
@NullMarked
package dev.ordeal.agent.policy.takeover;

import org.jspecify.annotations.NullMarked;
