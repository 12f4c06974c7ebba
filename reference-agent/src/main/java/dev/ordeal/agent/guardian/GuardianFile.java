package dev.ordeal.agent.guardian;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/** Names the file that an agent shares with its guardian. */
public final class GuardianFile {
  private GuardianFile() {}

  /**
   * The file for one data directory. Scope and name are not enough: two clusters on one host may
   * have the same, in different namespaces or stores.
   *
   * <p>Earlier versions named it by scope and name only. If a guardian of such a version has
   * outlived its agent, its file is used, or it would kill the server at its last deadline.
   */
  public static Path in(Path folder, String scope, String name, Path dataDirectory) {
    String prefix = "ordeal-agent-" + scope + "-" + name;
    Path former = folder.resolve(prefix + ".lease");
    if (Files.exists(former) && isGuarded(former, dataDirectory)) {
      return former;
    }
    var checksum = new CRC32();
    checksum.update(
        dataDirectory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8));
    return folder.resolve(prefix + "-" + Long.toHexString(checksum.getValue()) + ".lease");
  }

  private static boolean isGuarded(Path file, Path dataDirectory) {
    String arguments =
        String.join("\0", Guardian.class.getName(), file.toString(), dataDirectory.toString(), "");
    return ProcessHandle.allProcesses()
        .anyMatch(process -> commandLine(process).contains(arguments));
  }

  /** {@link ProcessHandle#info} omits the arguments of a long command line. */
  private static String commandLine(ProcessHandle process) {
    try {
      byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
      return new String(line, StandardCharsets.UTF_8);
    } catch (IOException ended) {
      return "";
    }
  }
}
