package dev.ordeal.agent.policy.model;

/**
 * The key {@code leader}.
 *
 * @param name the leader
 * @param lease id of the lease that holds the key
 * @param modRevision of the key
 */
public record LeaderKey(String name, LeaseId lease, long modRevision) {}
