/** The adapter for Consul in containers. Only {@code ContainerStore} refers to this package. */
@NullMarked
package dev.ordeal.containers.consul;

import org.jspecify.annotations.NullMarked;
