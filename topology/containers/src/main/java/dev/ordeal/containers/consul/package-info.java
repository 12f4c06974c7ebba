/** Starts Consul in containers. */
@NullMarked
package dev.ordeal.containers.consul;

import org.jspecify.annotations.NullMarked;
