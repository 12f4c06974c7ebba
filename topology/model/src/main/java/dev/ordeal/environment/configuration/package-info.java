/** Imports the settings that affect a failover from users' own configuration files. */
@NullMarked
package dev.ordeal.environment.configuration;

import org.jspecify.annotations.NullMarked;
