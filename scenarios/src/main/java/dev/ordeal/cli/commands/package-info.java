/** The commands, one per class. */
@NullMarked
package dev.ordeal.cli.commands;

import org.jspecify.annotations.NullMarked;
