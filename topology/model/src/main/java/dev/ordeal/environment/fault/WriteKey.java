package dev.ordeal.environment.fault;

import java.util.List;

/**
 * A key of the cluster is written from outside, without a lease: by an operator, a script or
 * another product. Nothing to heal: the agents have to repair or tolerate it.
 *
 * @param key relative to the cluster's path
 */
public record WriteKey(String key, String value) implements Fault.OnKeys {
  @Override
  public FaultType type() {
    return FaultType.WRITE_KEY;
  }

  @Override
  public List<String> targets() {
    return List.of("key " + key);
  }
}
