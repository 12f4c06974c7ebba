package dev.ordeal.contracts.postgres;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs the contract on real servers in one container of the node image, each with its own data
 * directory and port.
 */
public final class RealServers
    implements PostgresContract,
        FilesContract,
        HistoryContract,
        StallContract,
        UserSessionsContract,
        WalPositionContract {
  private static final World WORLD = RealWorld.of(1);
  private static final int FIRST_PORT = 6001;
  private static final int PORTS = 10;

  private final Path folder;
  private final int firstPort;
  private final Path template;
  private final Map<String, String> passwords;

  /**
   * @param folder the directory for the data of a running test
   * @param lane the index of this instance among several in parallel
   * @param template the data directory of a cleanly stopped cluster
   * @param passwords the passwords of its roles
   */
  RealServers(Path folder, int lane, Path template, Map<String, String> passwords) {
    this.folder = folder;
    this.firstPort = FIRST_PORT + lane * PORTS;
    this.template = template;
    this.passwords = Map.copyOf(passwords);
  }

  @Override
  public void at(TestBody body) {
    Servers servers = new Servers();
    try {
      body.run(servers);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    } finally {
      servers.end();
    }
  }

  private final class Servers implements Place {
    private final Map<String, RealNode> nodes = new LinkedHashMap<>();

    /** Creates the node with its data on first use. */
    private RealNode node(String name, boolean withData) {
      return nodes.computeIfAbsent(
          name,
          absent -> {
            RealNode node = new RealNode(WORLD, name, firstPort + nodes.size(), folder, passwords);
            if (withData) {
              run("cp", "-a", template.toString(), node.data().toString());
            }
            return node;
          });
    }

    void end() {
      for (RealNode node : nodes.values()) {
        node.kill();
        node.closeSessions();
      }
      run("sh", "-c", "rm -rf \"$0\"/*", folder.toString());
    }

    @Override
    public World world() {
      return WORLD;
    }

    @Override
    public Node one() {
      return node("one", true);
    }

    @Override
    public Node two() {
      return node("two", true);
    }

    @Override
    public Node three() {
      return node("three", true);
    }

    @Override
    public Node blank() {
      return node("blank", false);
    }

    @Override
    public DynamicSettings archiving() {
      run("mkdir", "-p", archive().toString());
      // Reading a named pipe waits without using CPU time, as on a dead mount.
      String wait = "cat " + archive() + "/stalled 2>/dev/null; ";
      return Settings.archiving(
          settings(), wait + "cp %p " + archive() + "/%f", wait + "cp " + archive() + "/%f %p");
    }

    private Path archive() {
      return folder.resolve("archive");
    }

    @Override
    public boolean isArchived(int timeline) {
      return Files.exists(archive().resolve("%08X.history".formatted(timeline)));
    }

    @Override
    public void stallArchive(boolean stalled) {
      String script = stalled ? "mkfifo \"$0\"" : "exec 3<>\"$0\"; rm \"$0\"";
      run("sh", "-c", script, archive().resolve("stalled").toString());
    }

    @Override
    public DynamicSettings settings() {
      return Settings.of(
          new TreeMap<>(
              Map.of(
                  "unix_socket_directories",
                  folder.toString(),
                  "shared_buffers",
                  "16MB",
                  "log_min_messages",
                  "warning")),
          List.of(
              "host all all 127.0.0.1/32 scram-sha-256",
              "host replication replicator 127.0.0.1/32 scram-sha-256"));
    }
  }

  static void run(String... command) {
    try {
      int code = new ProcessBuilder(command).inheritIO().start().waitFor();
      if (code != 0) {
        throw new AssertionError(String.join(" ", command) + " ended with " + code);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
