/** Measures the timing error that a certificate states, and the delays used in simulation. */
@NullMarked
package dev.ordeal.calibration;

import org.jspecify.annotations.NullMarked;
