/** Tests the isolation of a proxy in its container. */
@NullMarked
package dev.ordeal.containers.audit;

import org.jspecify.annotations.NullMarked;
