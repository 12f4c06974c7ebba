/** The faults of machines and processes, wherever they run. */
@NullMarked
package dev.ordeal.live.faults;

import org.jspecify.annotations.NullMarked;
