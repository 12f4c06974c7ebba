/** Stores the cluster state in etcd, with Patroni's keys and values. */
@NullMarked
package dev.ordeal.agent.etcd;

import org.jspecify.annotations.NullMarked;
