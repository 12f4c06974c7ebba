/** What every program with a terminal needs: safe text, tables, signals and exit codes. */
@NullMarked
package dev.ordeal.terminal;

import org.jspecify.annotations.NullMarked;
