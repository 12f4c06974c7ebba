/** Keeps an environment running for interactive use, as {@code up} and {@code run --keep} do. */
@NullMarked
package dev.ordeal.host;

import org.jspecify.annotations.NullMarked;
