package dev.ordeal.containers.engine;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** The names of environments in the engine. */
public final class ContainerNames {
  private ContainerNames() {}

  /** {@code ordeal-NAME-xxxxxx}, different each time. */
  public static String unique(String environment) {
    byte[] suffix = new byte[3];
    ThreadLocalRandom.current().nextBytes(suffix);
    return "ordeal-" + environment + "-" + HexFormat.of().formatHex(suffix);
  }
}
