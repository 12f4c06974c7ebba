/** The configuration section of the etcd adapter. */
@NullMarked
package dev.ordeal.agent.configuration.etcd;

import org.jspecify.annotations.NullMarked;
