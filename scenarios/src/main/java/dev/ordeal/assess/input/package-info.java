/** The user's files: what they are, the environment that follows from them, and changed copies. */
@NullMarked
package dev.ordeal.assess.input;

import org.jspecify.annotations.NullMarked;
