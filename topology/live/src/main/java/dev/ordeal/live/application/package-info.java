/** Calls of a user's application, and SQL commands. */
@NullMarked
package dev.ordeal.live.application;

import org.jspecify.annotations.NullMarked;
