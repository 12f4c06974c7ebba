/** The configuration store on ZooKeeper 3.6 or later. */
@NullMarked
package dev.ordeal.agent.zookeeper;

import org.jspecify.annotations.NullMarked;
