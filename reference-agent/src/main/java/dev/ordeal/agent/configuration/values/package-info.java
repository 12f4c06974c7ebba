/** The layers, sections and values of a configuration. */
@NullMarked
package dev.ordeal.agent.configuration.values;

import org.jspecify.annotations.NullMarked;
