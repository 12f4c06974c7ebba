/**
 * The configuration of an environment's members, and the installation folder with its templates.
 */
@NullMarked
package dev.ordeal.containers.configuration;

import org.jspecify.annotations.NullMarked;
