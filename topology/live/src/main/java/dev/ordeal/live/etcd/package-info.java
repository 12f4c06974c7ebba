/** The adapter for etcd. Only {@code LiveStores} refers to this package. */
@NullMarked
package dev.ordeal.live.etcd;

import org.jspecify.annotations.NullMarked;
