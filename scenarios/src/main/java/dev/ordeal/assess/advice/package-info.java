/** The rules that name the cause of a harm, and the smallest change against it. */
@NullMarked
package dev.ordeal.assess.advice;

import org.jspecify.annotations.NullMarked;
