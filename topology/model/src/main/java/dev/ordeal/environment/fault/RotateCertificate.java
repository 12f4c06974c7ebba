package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/** A member gets a new key and certificate, and loads them without a restart. */
public record RotateCertificate(Component component) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.ROTATE_CERTIFICATE;
  }
}
