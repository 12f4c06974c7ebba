/** The adapter for Consul. Only {@code LiveStores} refers to this package. */
@NullMarked
package dev.ordeal.live.consul;

import org.jspecify.annotations.NullMarked;
