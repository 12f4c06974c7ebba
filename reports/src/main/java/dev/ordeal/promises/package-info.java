@NullMarked
package dev.ordeal.promises;

import org.jspecify.annotations.NullMarked;
