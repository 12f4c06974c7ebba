package dev.ordeal.agent.policy.model;

/**
 * The key {@code unfenced}. A leader writes it before it lets its server outlive the lease in
 * maintenance mode. While it exists, the end of that lease does not show that the server has
 * stopped.
 *
 * @param lease that held the leader key at the time
 * @param revision of the key
 */
public record UnfencedLeader(String name, LeaseId lease, long revision) {}
