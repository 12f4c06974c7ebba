package dev.ordeal.agent.cycle;

/**
 * The identity of this agent.
 *
 * @param scope the cluster's name
 * @param name this member's name
 * @param version the Patroni version that it is compatible with, {@code x.y.z}
 */
public record MemberIdentity(String scope, String name, String version) {
  /** The Patroni version that this agent is compatible with; peers adapt their behaviour to it. */
  public static final String CONTRACT_VERSION = "4.1.6";

  /** Value of the field {@code agent} in the member key, which Patroni does not have. */
  public static final String AGENT = "ordeal";
}
