/** The section of the configuration for ZooKeeper. */
@NullMarked
package dev.ordeal.agent.configuration.zookeeper;

import org.jspecify.annotations.NullMarked;
