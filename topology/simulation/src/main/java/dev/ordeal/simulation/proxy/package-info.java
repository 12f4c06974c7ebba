/** The simulated HAProxy. */
@NullMarked
package dev.ordeal.simulation.proxy;

import org.jspecify.annotations.NullMarked;
