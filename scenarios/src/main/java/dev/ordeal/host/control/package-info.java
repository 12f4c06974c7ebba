/** Controls the process that hosts an environment, through a socket in a private folder. */
@NullMarked
package dev.ordeal.host.control;

import org.jspecify.annotations.NullMarked;
