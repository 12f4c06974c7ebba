package dev.ordeal.containers;

import dev.ordeal.containers.engine.MemberContainerPlan;
import java.util.List;

/** Turns off the data checksums that the template of the images has, before it is copied. */
final class NoChecksums {
  /** A shell command that can be repeated; it changes only the control file. */
  static final String IN_TEMPLATE =
      "{ pg_controldata /opt/ordeal/template | grep -q 'checksum version: *0$'"
          + " || pg_checksums --disable --no-sync /opt/ordeal/template >/dev/null 2>&1; }";

  static final List<String> NODE_COMMAND =
      List.of(
          MemberContainerPlan.INIT, "--", "sh", "-c", IN_TEMPLATE + " && exec /usr/local/bin/node");

  private NoChecksums() {}
}
