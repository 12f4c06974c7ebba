/** Stores the cluster state in Consul and registers the node as a Consul service. */
@NullMarked
package dev.ordeal.agent.consul;

import org.jspecify.annotations.NullMarked;
