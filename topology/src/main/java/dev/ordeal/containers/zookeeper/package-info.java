/** The adapter for ZooKeeper in containers. Only {@code ContainerStore} refers to this package. */
@NullMarked
package dev.ordeal.containers.zookeeper;

import org.jspecify.annotations.NullMarked;
