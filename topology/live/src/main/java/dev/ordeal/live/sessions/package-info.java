/** Client sessions by JDBC, and what their errors mean. */
@NullMarked
package dev.ordeal.live.sessions;

import org.jspecify.annotations.NullMarked;
