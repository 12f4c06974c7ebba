/** The life cycle that all environments in containers share, however those are created. */
@NullMarked
package dev.ordeal.containers.runtime;

import org.jspecify.annotations.NullMarked;
