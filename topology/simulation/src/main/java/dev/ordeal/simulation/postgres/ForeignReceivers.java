package dev.ordeal.simulation.postgres;

import java.util.ArrayList;
import java.util.List;

/**
 * Replication clients that are no members, on the machine of a server. They confirm WAL as soon as
 * the server has flushed it. Physical and logical ones behave alike, and use no slot.
 */
public final class ForeignReceivers {
  private final SimulatedDataDirectory data;
  private final Runnable onChange;
  private final List<Receiver> all = new ArrayList<>();

  ForeignReceivers(SimulatedDataDirectory data, Runnable onChange) {
    this.data = data;
    this.onChange = onChange;
  }

  /** Starts one with this {@code application_name}; returns what ends it. */
  public Runnable start(String name) {
    Receiver receiver =
        new Receiver() {
          @Override
          public String name() {
            return name;
          }

          @Override
          public long flushed() {
            return data.flushed;
          }
        };
    all.add(receiver);
    onChange.run();
    return () -> all.remove(receiver);
  }

  public boolean has(String name) {
    return all.stream().anyMatch(receiver -> receiver.name().equals(name));
  }

  public void endAll() {
    all.clear();
  }

  List<Receiver> all() {
    return all;
  }
}
