/** Probes of the components, over connections that bypass the links. */
@NullMarked
package dev.ordeal.live.probes;

import org.jspecify.annotations.NullMarked;
