/** Writes the environment file of a Compose project: as it was observed, or as a draft. */
@NullMarked
package dev.ordeal.adopt;

import org.jspecify.annotations.NullMarked;
