/** What users bring into an environment in containers: applications and commands. */
@NullMarked
package dev.ordeal.containers.application;

import org.jspecify.annotations.NullMarked;
