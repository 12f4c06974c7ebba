package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;
import java.time.Duration;

/**
 * A member gets a certificate that expires after {@code in}, and loads it. As in production, open
 * connections outlast it, and only new handshakes fail. Healing gives it a valid one.
 */
public record ExpireCertificate(Component component, Duration in) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.EXPIRE_CERTIFICATE;
  }
}
