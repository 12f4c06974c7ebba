/** Tests of a running environment's protection: access control, traffic filters and isolation. */
@NullMarked
package dev.ordeal.live.audit;

import org.jspecify.annotations.NullMarked;
