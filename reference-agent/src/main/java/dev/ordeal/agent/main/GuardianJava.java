package dev.ordeal.agent.main;

import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;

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
        "-Xms4m",
        "-Xmx8m",
        "-Xss256k",
        "-XX:ReservedCodeCacheSize=8m",
        "-Djdk.reflect.useNativeAccessorOnly=true",
        "-cp",
        ownClasses().toString());
  }

  private static Path ownClasses() {
    URL place = GuardianJava.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(place.toString()));
  }
}
