/** Starts ZooKeeper in containers. */
@NullMarked
package dev.ordeal.containers.zookeeper;

import org.jspecify.annotations.NullMarked;
