package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;

/**
 * The time without progress in the leader's work, or in another node's copy or rewind.
 *
 * @param kind {@code PROMOTE} also between two attempts at a promotion
 * @param since when progress was last seen
 * @param script whether the work waits for a user's script
 * @param failedPromotions promotions in the cluster that did not finish, directly before this work
 */
public record Stall(Job.Kind kind, Moment since, boolean script, int failedPromotions) {}
