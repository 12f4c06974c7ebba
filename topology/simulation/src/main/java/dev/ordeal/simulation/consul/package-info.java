/** The simulated Consul: its servers, and the client agent of each node. */
@NullMarked
package dev.ordeal.simulation.consul;

import org.jspecify.annotations.NullMarked;
