/** Options and arguments that several commands share, and their validation. */
@NullMarked
package dev.ordeal.cli.options;

import org.jspecify.annotations.NullMarked;
