package dev.ordeal.agent.cycle;

/** The agent's log, with the messages of the contract (section 7.6). */
public interface AgentMessages {
  void info(String sentence);

  void warning(String sentence);

  void error(String sentence);

  /**
   * Logs a bug in the agent itself and continues: without the agent or one of its tasks the node
   * would be lost permanently.
   *
   * @param what the interrupted work
   */
  void internalError(String what, RuntimeException mistake);
}
