/** What the commands print: progress, verdicts and summaries. */
@NullMarked
package dev.ordeal.cli.output;

import org.jspecify.annotations.NullMarked;
