/** The section {@code consul} of the local configuration. */
@NullMarked
package dev.ordeal.agent.configuration.consul;

import org.jspecify.annotations.NullMarked;
