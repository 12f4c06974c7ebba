package dev.ordeal.evidence;

/** The sensors that sample an environment during a run. */
public enum Sensor {
  SERVER,
  COMMIT,
  AGENT,
  LEADER_KEY,
  STORE,
  PROXY,
  ADDRESS
}
