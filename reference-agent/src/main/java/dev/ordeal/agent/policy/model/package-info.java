/**
 * The input and output of the policy: what the agent observes and remembers, and the actions that
 * it can decide on.
 */
@NullMarked
package dev.ordeal.agent.policy.model;

import org.jspecify.annotations.NullMarked;
