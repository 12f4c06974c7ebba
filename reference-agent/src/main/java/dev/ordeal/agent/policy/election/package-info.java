/** Decides which members are eligible for promotion, and which of them is the best candidate. */
@NullMarked
package dev.ordeal.agent.policy.election;

import org.jspecify.annotations.NullMarked;
