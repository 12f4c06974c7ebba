/** Patroni's REST API. */
@NullMarked
package dev.ordeal.agent.rest;

import org.jspecify.annotations.NullMarked;
