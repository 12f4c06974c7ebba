/** The ports of {@code control} on this machine: processes, files, tools and SQL. */
@NullMarked
package dev.ordeal.agent.postgres.local;

import org.jspecify.annotations.NullMarked;
