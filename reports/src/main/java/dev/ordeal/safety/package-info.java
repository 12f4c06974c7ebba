/**
 * The safety facts, which every run reports whatever is promised: time without writes, lost writes
 * and split brain. They are verdicts of checks, and every view of a result shows them.
 */
@NullMarked
package dev.ordeal.safety;

import org.jspecify.annotations.NullMarked;
