/** Access to real servers, wherever they run. Nothing here or below uses a container engine. */
@NullMarked
package dev.ordeal.live;

import org.jspecify.annotations.NullMarked;
