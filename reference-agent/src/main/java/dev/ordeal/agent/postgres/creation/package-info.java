/** Creates a data directory: a new cluster, a base backup of another member, or a rewind. */
@NullMarked
package dev.ordeal.agent.postgres.creation;

import org.jspecify.annotations.NullMarked;
