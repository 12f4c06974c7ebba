/** Measures Ordeal itself: accuracy, overhead, throughput, and the delays used in simulation. */
@NullMarked
package dev.ordeal.benchmarks;

import org.jspecify.annotations.NullMarked;
