/** Operations on an existing server: start, stop, promote, follow, reload and inspect. */
@NullMarked
package dev.ordeal.agent.postgres.control;

import org.jspecify.annotations.NullMarked;
