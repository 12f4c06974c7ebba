package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.WalChain;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.live.application.SqlCommand;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The backups of Ordeal's own nodes, which the script {@code wal-backup} keeps beside their
 * archive.
 */
public final class ArchiveBackups implements Backups {
  /** The status with which the script says that PostgreSQL or a backup program has failed. */
  private static final int FAILED = 3;

  private static final Duration ARCHIVER_LIMIT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final World world;
  private final Addresses addresses;
  private final Login superuser;
  private final IntegrityAudit.Shell nodes;
  private final Supplier<FreshNode> fresh;
  private Optional<String> last = Optional.empty();

  /** A machine with the nodes' programs and their archive, and without data. */
  public interface FreshNode extends AutoCloseable {
    /** Runs a script, in which PostgreSQL's programs connect to its server. */
    Command.Result run(String script, Duration limit);

    Endpoint server();

    /** Removes it. */
    @Override
    void close();
  }

  public ArchiveBackups(
      World world,
      Addresses addresses,
      Login superuser,
      IntegrityAudit.Shell nodes,
      Supplier<FreshNode> fresh) {
    this.world = world;
    this.addresses = addresses;
    this.superuser = superuser;
    this.nodes = nodes;
    this.fresh = fresh;
  }

  @Override
  public String take(NodeName primary) throws IOException {
    last = Optional.of(output(nodes.run(primary, "wal-backup take", StoredData.LIMIT)));
    return last.get();
  }

  @Override
  public Point mark(NodeName primary, String label) throws IOException {
    return RestoredServer.mark(server(primary)::column, label, last);
  }

  @Override
  public Archiver archiver(NodeName primary) throws IOException {
    return RestoredServer.archiver(server(primary)::column);
  }

  @Override
  public Restored restore(Order order) {
    var archive =
        new ArchiveAudit(
            server(order.primary()),
            script -> nodes.run(order.primary(), script, StoredData.LIMIT));
    Optional<String> fault = Optional.empty();
    try (FreshNode node = fresh.get()) {
      String backup =
          order
              .point()
              .map(Point::backup)
              .orElse(last)
              .orElseThrow(() -> new IOException("no backup was taken"));
      WalChain chain = order.archivesFirst() ? archiveAll(archive) : archive.completeSegments();
      Moment begun = world.monotonic();
      String firstSegment = output(node.run("wal-backup restore " + backup, StoredData.LIMIT));
      Command.Result recovery =
          node.run(
              "wal-backup recover " + order.point().map(Point::label).orElse(""), StoredData.LIMIT);
      Duration time = world.monotonic().since(begun);
      fault = archive.fault(chain, firstSegment, order.archivesFirst());
      output(recovery);
      Restored result = examine(node, time, order);
      return new Restored(
          time, result.failure(), result.unknown(), fault, result.answer(), result.rows());
    } catch (IOException e) {
      return Restored.after(e, Duration.ZERO, fault);
    } catch (SQLException | EnvironmentFailed e) {
      return Restored.after(new IOException(e.getMessage(), e), Duration.ZERO, fault);
    }
  }

  /** After the time limit, the restore shows what an archiver that fails has left out. */
  private WalChain archiveAll(ArchiveAudit archive) throws SQLException {
    WalChain chain = archive.switchSegment();
    Moment deadline = world.monotonic().plus(ARCHIVER_LIMIT);
    while (!archive.queued().isEmpty() && world.monotonic().isBefore(deadline)) {
      world.sleep(POLL_INTERVAL);
    }
    return chain;
  }

  private Restored examine(FreshNode node, Duration time, Order order)
      throws IOException, SQLException {
    Optional<String> corruption =
        AmcheckOutput.corruption(
            node.run(IntegrityAudit.AMCHECK.strip() + " --install-missing", StoredData.LIMIT));
    if (corruption.isPresent()) {
      throw new Failed("pg_amcheck reports " + corruption.get());
    }
    var login = new Login(superuser.database(), superuser.user(), superuser.password());
    return new RestoredServer(new StoredData(node.server(), login)::column, "")
        .examine(time, order.query(), command -> new SqlCommand(node.server(), login, command));
  }

  private StoredData server(NodeName node) {
    return new StoredData(addresses.of(node, ServicePorts.POSTGRESQL), superuser);
  }

  private static String output(Command.Result result) throws IOException {
    String text = result.output().strip();
    if (result.status().equals(Optional.of(FAILED))) {
      throw new Failed(text);
    } else if (!result.status().equals(Optional.of(0))) {
      throw new IOException(text);
    }
    return text;
  }
}
