/** Runs the standard failures on a cluster, tries the advice, and reports both. */
@NullMarked
package dev.ordeal.assess;

import org.jspecify.annotations.NullMarked;
