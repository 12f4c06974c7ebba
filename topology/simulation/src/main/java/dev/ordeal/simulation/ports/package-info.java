/** Intercepts calls between an agent and its ports. */
@NullMarked
package dev.ordeal.simulation.ports;

import org.jspecify.annotations.NullMarked;
