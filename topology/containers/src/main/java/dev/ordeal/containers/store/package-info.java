/** Starts a store in containers. */
@NullMarked
package dev.ordeal.containers.store;

import org.jspecify.annotations.NullMarked;
