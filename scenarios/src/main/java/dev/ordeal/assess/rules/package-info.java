/** The catalogue of weaknesses, one rule a file, each with the smallest change against it. */
@NullMarked
package dev.ordeal.assess.rules;

import org.jspecify.annotations.NullMarked;
