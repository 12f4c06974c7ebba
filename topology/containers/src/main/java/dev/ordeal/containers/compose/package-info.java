/**
 * Copies of users' compose projects: started beside the original, under a name of their own, with
 * networks, addresses and empty volumes of their own.
 */
@NullMarked
package dev.ordeal.containers.compose;

import org.jspecify.annotations.NullMarked;
