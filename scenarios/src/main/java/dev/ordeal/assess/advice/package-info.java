/** What the rules of an assessment read, and what they find. */
@NullMarked
package dev.ordeal.assess.advice;

import org.jspecify.annotations.NullMarked;
