/** Runs and monitors the postmaster, PostgreSQL's tools and the user's scripts. */
@NullMarked
package dev.ordeal.agent.postgres.process;

import org.jspecify.annotations.NullMarked;
