/** Addresses, logins and TLS settings with which servers are reached. */
@NullMarked
package dev.ordeal.live.network;

import org.jspecify.annotations.NullMarked;
