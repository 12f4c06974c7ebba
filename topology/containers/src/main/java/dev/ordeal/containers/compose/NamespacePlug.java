package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.faults.NetworkPlug;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Disconnects a member for a power loss by dropping every packet in its network namespace, which
 * outlives the member.
 *
 * @param owner the container that has the namespace
 */
record NamespacePlug(MemberContainer owner, String member, CopyRules rules) implements NetworkPlug {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private static final String REMOVE =
      """
      table ip ordeal_power {}
      delete table ip ordeal_power
      """;

  private static final String PULL =
      REMOVE
          + """
          table ip ordeal_power {
            chain in { type filter hook input priority -300; iif != lo drop; }
            chain out { type filter hook output priority -300; oif != lo drop; }
          }
          """;

  @Override
  public void pull() throws IOException {
    run("nft", PULL);
  }

  /** Destroys the old connections first, or the kernel would now send their FIN or RST. */
  @Override
  public void insert() throws IOException {
    run("bash", "-c", "ss -tK >/dev/null; exec nft \"$1\"", "insert", REMOVE);
  }

  @Override
  public void dropDatagrams(String holder, List<Cut.Flow> flows) throws IOException {
    Optional<String> table = rules.datagramDrops("ordeal_" + holder, member, flows);
    if (table.isPresent()) {
      run("nft", table.get());
    }
  }

  @Override
  public void passDatagrams(String holder, List<Cut.Flow> flows) throws IOException {
    if (rules.datagramDrops("ordeal_" + holder, member, flows).isPresent()) {
      run("nft", CopyRules.removal("ordeal_" + holder));
    }
  }

  private void run(String... command) throws IOException {
    ExecAnswer answer = owner.exec("root", LIMIT, command);
    if (!answer.ok()) {
      throw new IOException(answer.describe());
    }
  }
}
