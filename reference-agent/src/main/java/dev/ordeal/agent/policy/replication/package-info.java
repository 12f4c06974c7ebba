/** Decides where a member replicates from, and which replication slots it keeps. */
@NullMarked
package dev.ordeal.agent.policy.replication;

import org.jspecify.annotations.NullMarked;
