/** The addresses of the members and links in an environment's network. Pure. */
@NullMarked
package dev.ordeal.containers.addresses;

import org.jspecify.annotations.NullMarked;
