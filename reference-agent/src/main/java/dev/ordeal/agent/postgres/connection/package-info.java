/** Connections to the local server and to the leader, and the status queries. */
@NullMarked
package dev.ordeal.agent.postgres.connection;

import org.jspecify.annotations.NullMarked;
