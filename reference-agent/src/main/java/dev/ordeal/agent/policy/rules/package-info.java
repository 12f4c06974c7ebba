/** The rules, one per class. The first that applies makes the decision. */
@NullMarked
package dev.ordeal.agent.policy.rules;

import org.jspecify.annotations.NullMarked;
