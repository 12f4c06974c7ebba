/** Reads and changes the data directory: control file, WAL and timeline histories. */
@NullMarked
package dev.ordeal.agent.postgres.storage;

import org.jspecify.annotations.NullMarked;
