/** Starts etcd in containers. */
@NullMarked
package dev.ordeal.containers.etcd;

import org.jspecify.annotations.NullMarked;
