/** Reads the alerts of a real Prometheus. */
@NullMarked
package dev.ordeal.live.alerts;

import org.jspecify.annotations.NullMarked;
