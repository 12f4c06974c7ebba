/** Runs scenarios on an environment and judges the evidence. Uses ports, never containers. */
@NullMarked
package dev.ordeal.engine;

import org.jspecify.annotations.NullMarked;
