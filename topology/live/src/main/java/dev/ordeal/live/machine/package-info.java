/** The hosts on which members run. */
@NullMarked
package dev.ordeal.live.machine;

import org.jspecify.annotations.NullMarked;
