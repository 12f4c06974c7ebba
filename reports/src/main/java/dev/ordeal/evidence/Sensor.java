package dev.ordeal.evidence;

import dev.ordeal.names.Internal;

/** The sensors that sample an environment during a run. */
public enum Sensor {
  SERVER,
  COMMIT,
  AGENT,
  LEADER_KEY,
  STORE,
  PROXY,
  @Internal
  ADDRESS
}
