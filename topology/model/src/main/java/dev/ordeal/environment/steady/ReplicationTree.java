package dev.ordeal.environment.steady;

import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;

/**
 * The standbys that stream from a leader, directly or through cascading standbys.
 *
 * @param streaming those that their upstream server lists and that report it themselves, on the
 *     leader's timeline. At the end of an old timeline a WAL sender briefly reports "streaming"
 *     although it has sent nothing of the current one.
 * @param silent those that are listed, but did not answer in time, or hide their status and have
 *     not reached the position of the leader
 */
public record ReplicationTree(List<NodeName> streaming, List<NodeName> silent) {
  /**
   * Asks the servers, beginning with the leader; empty if that does not answer.
   *
   * @param senders the application names of the standbys that stream from a server; empty if it
   *     does not answer
   */
  public static Optional<ReplicationTree> of(
      NodeName leader,
      List<NodeName> nodes,
      Function<NodeName, Optional<List<String>>> senders,
      Function<NodeName, ServerView> views) {
    Optional<List<String>> direct = senders.apply(leader);
    if (direct.isEmpty()) {
      return Optional.empty();
    }
    ServerView primary = views.apply(leader);
    Optional<Integer> timeline = primary.timeline();
    if (timeline.isEmpty()) {
      return Optional.empty();
    }
    List<NodeName> unlisted = new ArrayList<>(nodes);
    unlisted.remove(leader);
    List<NodeName> streaming = new ArrayList<>();
    List<NodeName> silent = new ArrayList<>();
    Queue<NodeName> listed = new ArrayDeque<>(take(direct.get(), unlisted));
    while (!listed.isEmpty()) {
      NodeName node = listed.remove();
      ServerView view = views.apply(node);
      if (view.reach() == Reach.SILENT || isUnconfirmed(view, primary)) {
        silent.add(node);
      } else if (view.streaming()
          && (view.timeline().isEmpty() || view.timeline().equals(timeline))) {
        streaming.add(node);
        if (!unlisted.isEmpty()) {
          senders
              .apply(node)
              .ifPresentOrElse(
                  names -> listed.addAll(take(names, unlisted)), () -> silent.add(node));
        }
      }
    }
    return Optional.of(new ReplicationTree(List.copyOf(streaming), List.copyOf(silent)));
  }

  /**
   * Whether a standby has a WAL receiver of which nothing shows that it works. A user without
   * privileges sees neither its status nor its timeline, so only the position can show it.
   */
  public static boolean isUnconfirmed(ServerView standby, ServerView leader) {
    return standby.streaming() && standby.timeline().isEmpty() && !standby.hasReached(leader);
  }

  /** With synchronous replication, the reference agent adds a word to a standby's name. */
  public static String nodeName(String applicationName) {
    return applicationName.replaceFirst(" member$", "");
  }

  /** Removes the nodes with these names from {@code nodes}, and returns them. */
  private static List<NodeName> take(List<String> names, List<NodeName> nodes) {
    List<String> plain = names.stream().map(ReplicationTree::nodeName).toList();
    List<NodeName> taken = nodes.stream().filter(node -> plain.contains(node.value())).toList();
    nodes.removeAll(taken);
    return taken;
  }
}
