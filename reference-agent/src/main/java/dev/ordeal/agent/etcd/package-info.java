/** The client of etcd. */
@NullMarked
package dev.ordeal.agent.etcd;

import org.jspecify.annotations.NullMarked;
