/** Computes and writes the server's configuration files. */
@NullMarked
package dev.ordeal.agent.postgres.configuration;

import org.jspecify.annotations.NullMarked;
