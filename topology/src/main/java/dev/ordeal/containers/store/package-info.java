/** What containers need to know about a kind of configuration store. */
@NullMarked
package dev.ordeal.containers.store;

import org.jspecify.annotations.NullMarked;
