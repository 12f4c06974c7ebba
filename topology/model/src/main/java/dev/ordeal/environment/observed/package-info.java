/** What was observed in a running copy of a user's Compose project. */
@NullMarked
package dev.ordeal.environment.observed;

import org.jspecify.annotations.NullMarked;
