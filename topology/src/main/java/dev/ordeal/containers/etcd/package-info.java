/** The adapter for etcd in containers. Only {@code ContainerStore} refers to this package. */
@NullMarked
package dev.ordeal.containers.etcd;

import org.jspecify.annotations.NullMarked;
