package dev.ordeal.live.sessions;

import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the node that answered a statement. Its address normally does. It does not if the last
 * hop connected over loopback, a Unix socket or a virtual address; then the nodes are asked for the
 * start times of their postmasters, which a promotion does not change.
 */
final class ServingNodes {
  /** The longest wait for the nodes, and the least time between two inquiries in the background. */
  static final Duration LIMIT = Duration.ofSeconds(1);

  private final Function<String, Optional<String>> memberAt;
  private final List<NodeName> nodes;
  private final Function<NodeName, Optional<Long>> startTimeOf;
  private final Map<Long, String> byStartTime = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<Boolean>> firstInquiries = new ConcurrentHashMap<>();
  private final AtomicLong lastInquiryNs = new AtomicLong(System.nanoTime());

  /**
   * @param startTimeOf asks a node directly; empty if it does not answer
   */
  ServingNodes(
      Function<String, Optional<String>> memberAt,
      List<NodeName> nodes,
      Function<NodeName, Optional<Long>> startTimeOf) {
    this.memberAt = memberAt;
    this.nodes = List.copyOf(nodes);
    this.startTimeOf = startTimeOf;
  }

  /**
   * The node; empty if none is known to have that address or start time. Only the first answers of
   * a postmaster wait for the nodes.
   */
  Optional<String> of(@Nullable String address, long startTime) {
    Optional<String> node =
        Optional.ofNullable(address).flatMap(memberAt).or(() -> known(startTime));
    if (node.isPresent() || nodes.isEmpty()) {
      return node;
    }
    if (!firstInquiries.computeIfAbsent(startTime, this::inquire).join() && isInquiryDue()) {
      var _ = inquire(startTime);
    }
    return known(startTime);
  }

  private Optional<String> known(long startTime) {
    return Optional.ofNullable(byStartTime.get(startTime));
  }

  private boolean isInquiryDue() {
    long last = lastInquiryNs.get();
    long now = System.nanoTime();
    return now - last >= LIMIT.toNanos() && lastInquiryNs.compareAndSet(last, now);
  }

  /** Asks all nodes at once; the result is whether one of them had the start time. */
  private CompletableFuture<Boolean> inquire(long wanted) {
    lastInquiryNs.set(System.nanoTime());
    var found = new CompletableFuture<Boolean>();
    var pending = new AtomicInteger(nodes.size());
    for (NodeName node : nodes) {
      Thread.ofVirtual()
          .name("identify " + node)
          .start(() -> {
            startTimeOf.apply(node).ifPresent(time -> byStartTime.put(time, node.value()));
            if (pending.decrementAndGet() == 0 || byStartTime.containsKey(wanted)) {
              found.complete(byStartTime.containsKey(wanted));
            }
          });
    }
    return found.completeOnTimeout(false, LIMIT.toNanos(), TimeUnit.NANOSECONDS);
  }
}
