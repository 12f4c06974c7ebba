package dev.ordeal.simulation;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.postgres.Query;
import dev.ordeal.simulation.postgres.QueryResult;
import dev.ordeal.simulation.postgres.SqlPort;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The probes' persistent session to one server, reopened on demand. */
final class DirectSession {
  private final SimulatedCluster cluster;
  private final Link link;
  private @Nullable Connection connection;

  /** The result of a query, or how far the query got. */
  record Reply(Reach reach, Optional<QueryResult> result) {
    static Reply none(Reach reach) {
      return new Reply(reach, Optional.empty());
    }
  }

  private static final Reply REFUSED = Reply.none(Reach.REFUSED);

  /** The session was lost after the query was sent: its outcome is unknown. */
  private static final Reply OUTCOME_UNKNOWN = Reply.none(Reach.SILENT);

  DirectSession(SimulatedCluster cluster, NodeName node) {
    this.cluster = cluster;
    this.link = new Link(Network.JUDGE, node.value(), ServicePorts.POSTGRESQL);
  }

  boolean isOpen() {
    return connection != null;
  }

  Reply ask(Query query, Duration limit) {
    Mailbox<Reply> replies = cluster.world().mailbox();
    Connection open = connection;
    Optional<ConnectionAttempt> attempt = Optional.empty();
    if (open == null) {
      attempt =
          Optional.of(
              cluster
                  .network()
                  .connect(
                      cluster.judge(),
                      link,
                      opened -> login(opened, query, replies),
                      () -> replies.put(REFUSED)));
    } else {
      submit(open, query, replies);
    }
    Optional<Reply> reply = replies.take(limit);
    if (reply.isEmpty() || reply.get().result().isEmpty()) {
      attempt.ifPresent(ConnectionAttempt::giveUp);
      drop();
    }
    return reply.orElse(Reply.none(Reach.SILENT));
  }

  private void login(Connection opened, Query query, Mailbox<Reply> replies) {
    connection = opened;
    opened.whenLostByClient(() -> {
      forget(opened);
      replies.put(REFUSED);
    });
    SqlPort.login(
        opened,
        result -> {
          if (result instanceof QueryResult.Ready) {
            submit(opened, query, replies);
          } else {
            replies.put(Reply.none(Reach.FAILED));
          }
        });
  }

  private void submit(Connection open, Query query, Mailbox<Reply> replies) {
    open.whenLostByClient(() -> {
      forget(open);
      replies.put(OUTCOME_UNKNOWN);
    });
    SqlPort.submit(
        open, query, result -> replies.put(new Reply(Reach.ANSWERED, Optional.of(result))));
  }

  private void forget(Connection lost) {
    if (connection == lost) {
      connection = null;
    }
  }

  private void drop() {
    Connection open = connection;
    connection = null;
    if (open != null) {
      open.closeByClient();
    }
  }
}
