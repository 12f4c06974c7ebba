/** The simulated PostgreSQL. */
@NullMarked
package dev.ordeal.simulation.postgres;

import org.jspecify.annotations.NullMarked;
