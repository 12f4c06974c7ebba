/** What every drill has, wherever its cluster runs: confirmation, lock, stop and undo. */
@NullMarked
package dev.ordeal.environment.drill;

import org.jspecify.annotations.NullMarked;
