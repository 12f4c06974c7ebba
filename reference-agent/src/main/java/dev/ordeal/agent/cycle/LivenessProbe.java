package dev.ordeal.agent.cycle;

/** A connection to another server that only shows whether it is alive. For one task at a time. */
public interface LivenessProbe extends AutoCloseable {
  /** The {@code application_name} of a probe is the name of its member and this. */
  String SUFFIX = " probe";

  /** The result of one round trip. */
  enum Reply {
    ANSWERED,
    /** The server has sent an error, for instance while it starts; so it is alive. */
    REJECTED,
    /** The connection was refused, lost or timed out. */
    NONE
  }

  /** Connects first if necessary; takes some seconds at most. */
  Reply ask();

  @Override
  void close();
}
