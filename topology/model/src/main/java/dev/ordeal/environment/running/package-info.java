/** The interfaces of a running environment, which each kind implements. */
@NullMarked
package dev.ordeal.environment.running;

import org.jspecify.annotations.NullMarked;
