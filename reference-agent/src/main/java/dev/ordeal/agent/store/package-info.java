/** Patroni's key layout on any key-value store, and what the clients of these stores share. */
@NullMarked
package dev.ordeal.agent.store;

import org.jspecify.annotations.NullMarked;
