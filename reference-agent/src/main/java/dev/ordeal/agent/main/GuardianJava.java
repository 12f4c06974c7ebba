package dev.ordeal.agent.main;

import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;

/**
 * The command that starts the guardian's JVM: with the agent's own classes only, since it needs no
 * library, must start fast and use little memory.
 */
final class GuardianJava {
  private GuardianJava() {}

  static List<String> command() {
    return List.of(
        System.getProperty("java.home") + "/bin/java",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Xshare:auto",
        // The JVM writes these counters to a mapped file, and would wait for its disk.
        "-XX:-UsePerfData",
        "-Xms4m",
        "-Xmx8m",
        "-Xss256k",
        "-XX:ReservedCodeCacheSize=8m",
        "-Djdk.reflect.useNativeAccessorOnly=true",
        "-cp",
        ownClasses());
  }

  /** A class from the start-up cache of a moved installation may not know its jar. */
  private static String ownClasses() {
    return Optional.ofNullable(GuardianJava.class.getProtectionDomain().getCodeSource())
        .map(CodeSource::getLocation)
        .map(place -> Path.of(URI.create(place.toString())).toString())
        .orElseGet(() -> System.getProperty("java.class.path"));
  }
}
