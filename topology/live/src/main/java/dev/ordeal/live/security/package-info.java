/** The keys, certificates and store accounts of an environment with {@code security: on}. */
@NullMarked
package dev.ordeal.live.security;

import org.jspecify.annotations.NullMarked;
