/** Looks into the containers of a copy. */
@NullMarked
package dev.ordeal.containers.inspection;

import org.jspecify.annotations.NullMarked;
