package dev.ordeal.analysis;

import java.util.List;

/**
 * An observation that points to the failed part of a cluster, and so helps to explain a broken
 * promise.
 *
 * @param members where the part runs; empty for the application
 * @param observation a clause, such as {@code it did not answer}
 */
public record Symptom(Part part, List<String> members, String observation) {
  /** The parts between which the sensors can distinguish. */
  public enum Part {
    SERVER,
    AGENT,
    /** Both server and agent. */
    NODE,
    STORE,
    PROXY,
    /** The virtual address. */
    ADDRESS,
    /** No sensor samples a pooler; only logs tell it from the rest of the {@link #ROUTE}. */
    POOLER,
    /** Something between the clients and a working server. */
    ROUTE,
    APPLICATION,
    /** The tags of the nodes, which their agents obeyed. */
    TAGS
  }

  public Symptom {
    members = List.copyOf(members);
  }

  /** {@code the server of node1}. */
  public String subject() {
    String names = String.join(", ", members);
    return switch (part) {
      case SERVER -> "the server of " + names;
      case AGENT -> (members.size() == 1 ? "the agent of " : "the agents of ") + names;
      case NODE -> "the server and the agent of " + names;
      case STORE -> "the store";
      case PROXY -> names.equals("proxy") ? "the proxy" : "the proxy " + names;
      case ADDRESS -> "the virtual address";
      case POOLER -> "the pooler of " + names;
      case ROUTE -> "the route to " + names;
      case APPLICATION -> "the application";
      case TAGS -> "the tags of " + names;
    };
  }
}
