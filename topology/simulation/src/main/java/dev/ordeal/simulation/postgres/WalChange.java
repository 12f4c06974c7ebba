package dev.ordeal.simulation.postgres;

/** The change that a WAL record makes. */
sealed interface WalChange {
  /** The size in bytes, about as in PostgreSQL with the commit record. */
  int bytes();

  record Append(String writer, long number) implements WalChange {
    @Override
    public int bytes() {
      return 176;
    }
  }

  record SetRegister(String key, long value) implements WalChange {
    @Override
    public int bytes() {
      return 136;
    }
  }

  /** Creates or drops a replication origin. */
  record Origin(String name, boolean exists) implements WalChange {
    @Override
    public int bytes() {
      return 264;
    }
  }

  /** A sensor's write. */
  record Probe() implements WalChange {
    static final Probe ONE = new Probe();

    @Override
    public int bytes() {
      return 152;
    }
  }

  /** The creation of the workload's tables. */
  record Tables() implements WalChange {
    @Override
    public int bytes() {
      return 65_536;
    }
  }

  /** The start of a timeline. */
  record EndOfRecovery() implements WalChange {
    @Override
    public int bytes() {
      return 48;
    }
  }

  /** Fills the rest of a segment. */
  record SegmentSwitch(int bytes) implements WalChange {}

  /** The primary has started with another {@code max_connections}. */
  record ParameterChange(int maxConnections) implements WalChange {
    @Override
    public int bytes() {
      return 56;
    }
  }

  record Checkpoint(boolean shutdown) implements WalChange {
    @Override
    public int bytes() {
      return 120;
    }
  }
}
