package dev.ordeal.environment;

import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Scalars;

/** A part of an environment that can be killed, stopped or paused on its own. */
public sealed interface Component {
  /** The member whose container it runs in. */
  NodeName host();

  /** A whole PostgreSQL node: the server, its agent, everything in its container. */
  record Node(NodeName host) implements Component {
    @Override
    public String toString() {
      return host.value();
    }
  }

  /** The high-availability agent of a node. */
  record Agent(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/agent";
    }
  }

  /** The PostgreSQL server of a node: the postmaster with its children. */
  record Server(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/server";
    }
  }

  /**
   * The process of a server that accepts connections, without the children that serve the open
   * ones.
   */
  record Postmaster(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/postmaster";
    }
  }

  /** The startup process of a standby, which replays WAL and carries out a promotion. */
  record Replay(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/replay";
    }
  }

  /** The process that writes checkpoints, and that turns the wait for standbys on and off. */
  record Checkpointer(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/checkpointer";
    }
  }

  /** The process that stops a node's server when the lease has expired. */
  record Guardian(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/guardian";
    }
  }

  /**
   * One client backend of a server; killing it by SIGKILL makes the server go through crash
   * recovery.
   */
  record Backend(NodeName host) implements Component {
    @Override
    public String toString() {
      return host + "/backend";
    }
  }

  /** A further program of a node, which nothing restarts. */
  record Daemon(NodeName host, Program program) implements Component {
    public enum Program {
      POOLER,
      CONSUL_AGENT
    }

    @Override
    public String toString() {
      return host + "/" + Scalars.word(program);
    }
  }

  /** A member of the configuration store. */
  record StoreMember(NodeName host) implements Component {
    @Override
    public String toString() {
      return host.value();
    }
  }

  /** A proxy. */
  record Proxy(NodeName host) implements Component {
    @Override
    public String toString() {
      return host.value();
    }
  }
}
