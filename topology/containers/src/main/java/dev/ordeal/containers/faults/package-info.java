/** The faults: each class applies, checks and heals one kind. */
@NullMarked
package dev.ordeal.containers.faults;

import org.jspecify.annotations.NullMarked;
