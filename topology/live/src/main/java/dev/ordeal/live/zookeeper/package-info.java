/** The adapter for ZooKeeper. Only {@code LiveStores} refers to this package. */
@NullMarked
package dev.ordeal.live.zookeeper;

import org.jspecify.annotations.NullMarked;
