/**
 * Looks into the running containers of a copy, whatever their images contain: processes, sockets,
 * environments and files, and the configurations and logins in them. Nothing here is stored.
 */
@NullMarked
package dev.ordeal.live.inspection;

import org.jspecify.annotations.NullMarked;
