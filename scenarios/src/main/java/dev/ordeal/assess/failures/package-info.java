/** The standard failures, their scenario files, and what one run of each has shown. */
@NullMarked
package dev.ordeal.assess.failures;

import org.jspecify.annotations.NullMarked;
