package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What a run needs from its drill, which may be in another process. */
public interface DrillActions {
  /**
   * A fault that was caused.
   *
   * @param means the mechanism, for the evidence
   * @param effect what was seen of it; empty if only the servers can show that
   * @param repair if it is over at once, what repairs its effects
   */
  record Caused(String means, Optional<String> effect, Optional<String> repair) {}

  List<DrillFault> allowed();

  /** After which a fault ends by itself. */
  Duration deadline();

  /** How long the start of a run waits for a healthy cluster. */
  Duration patience();

  /** Why no fault may begin, given the same for the servers and their agents. */
  Optional<String> obstacle(Supplier<Optional<String>> ofServers);

  /** Records the undo, and then causes the fault. */
  Caused apply(FaultOrder order) throws IOException;

  /** Also after a failure of {@link #apply}. */
  void undo(FaultOrder order) throws IOException;

  /** What performs operations, given the REST API of the agents. */
  Operations operations(Operations agents);

  /**
   * @param writes the route of the cluster
   */
  default Optional<Backups> backups(World world, UrlRoute writes) {
    return Optional.empty();
  }

  void faultRequested();

  /** No fault begins after this. The first reason is kept. */
  void stop(String reason);

  Optional<String> stopReason();
}
