package dev.ordeal.agent.policy.model;

/**
 * Server states as Patroni names them, in the order of the metric {@code patroni_postgres_state}.
 */
public enum ServerState {
  INITIALIZING("initializing new cluster"),
  INITDB_FAILED("initdb failed"),
  CUSTOM_BOOTSTRAP("running custom bootstrap script"),
  CUSTOM_BOOTSTRAP_FAILED("custom bootstrap failed"),
  CREATING_REPLICA("creating replica"),
  RUNNING("running"),
  STARTING("starting"),
  BOOTSTRAP_STARTING("starting after custom bootstrap"),
  START_FAILED("start failed"),
  RESTARTING("restarting"),
  RESTART_FAILED("restart failed"),
  STOPPING("stopping"),
  STOPPED("stopped"),
  STOP_FAILED("stop failed"),
  CRASHED("crashed");

  private final String text;

  ServerState(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
