/** Waits until an environment is steady, and records that state. */
@NullMarked
package dev.ordeal.environment.steady;

import org.jspecify.annotations.NullMarked;
