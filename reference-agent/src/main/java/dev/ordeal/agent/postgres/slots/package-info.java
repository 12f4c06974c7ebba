/** Creates, advances, copies and drops replication slots. */
@NullMarked
package dev.ordeal.agent.postgres.slots;

import org.jspecify.annotations.NullMarked;
