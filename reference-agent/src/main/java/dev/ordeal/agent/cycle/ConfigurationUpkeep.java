package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.takeover.FastFailover;
import dev.ordeal.world.TaskGroup;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Compares, in each cycle, the server's configuration and the saved copy of the dynamic one with
 * what is wanted, and applies any difference. So a change that failed or was put off is completed.
 */
final class ConfigurationUpkeep {
  private final AgentParts parts;
  private final PendingRequests pending;
  private final BoundedWrite files;
  private volatile DynamicSettings applied = DynamicSettings.DEFAULTS;
  private volatile Optional<Map<String, Object>> saved = Optional.empty();
  private final AtomicBoolean reloadRequested = new AtomicBoolean();
  private Set<String> logged = Set.of();

  ConfigurationUpkeep(AgentParts parts, PendingRequests pending, TaskGroup group) {
    this.parts = parts;
    this.pending = pending;
    this.files = new BoundedWrite(group, "the PostgreSQL configuration");
  }

  void keep(Observation seen) {
    if (FastFailover.keepsConfiguration(seen, applied)) {
      return;
    }
    var failures = new LinkedHashSet<String>();
    for (Runnable step :
        List.<Runnable>of(() -> configure(seen.serverSettings()), () -> save(seen))) {
      try {
        step.run();
      } catch (PortFailure e) {
        failures.add(e.getMessage());
      }
    }
    failures.stream().filter(failure -> !logged.contains(failure)).forEach(parts.log()::warning);
    logged = failures;
  }

  private void configure(DynamicSettings wanted) {
    if (pending.takeReload()) {
      reloadRequested.set(true);
    }
    Postgres postgres = parts.postgres();
    if (postgres.want(wanted) || !wanted.equals(applied) || reloadRequested.get()) {
      files.run(() -> {
        applied = wanted;
        if (reloadRequested.getAndSet(false)) {
          postgres.reload(wanted);
        } else {
          postgres.configure(wanted);
        }
      });
    }
  }

  private void save(Observation seen) {
    Optional<Map<String, Object>> fresh = seen.store().configuration().value();
    if (seen.storeReachable() && fresh.isPresent() && !fresh.equals(saved)) {
      Map<String, Object> taken = parts.settings().taken(fresh.get());
      files.run(() -> {
        if (parts.postgres().keepConfiguration(taken)) {
          saved = fresh;
        }
      });
    }
  }
}
