/** An operator's requests to the software that manages a cluster. */
@NullMarked
package dev.ordeal.live.operations;

import org.jspecify.annotations.NullMarked;
