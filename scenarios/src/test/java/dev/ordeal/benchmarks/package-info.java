/** Measures the cost and speed of Ordeal itself, through {@code scenarios/benchmarks/measure}. */
@NullMarked
package dev.ordeal.benchmarks;

import org.jspecify.annotations.NullMarked;
