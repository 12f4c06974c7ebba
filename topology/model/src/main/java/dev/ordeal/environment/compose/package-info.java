/** Reads the users' compose files, by means of Compose itself. */
@NullMarked
package dev.ordeal.environment.compose;

import org.jspecify.annotations.NullMarked;
