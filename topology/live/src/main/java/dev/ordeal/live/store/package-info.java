/** What probes and faults need to know about a kind of configuration store. */
@NullMarked
package dev.ordeal.live.store;

import org.jspecify.annotations.NullMarked;
