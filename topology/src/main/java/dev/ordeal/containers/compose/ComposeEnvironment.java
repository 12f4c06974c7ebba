package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.measures.ProcessStates;
import dev.ordeal.environment.Access;
import dev.ordeal.environment.Environment;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Faults;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.Operations;
import dev.ordeal.environment.Probes;
import dev.ordeal.environment.Sessions;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a user's compose project: the same services, images and configuration under a name of
 * Ordeal's own, as far as the allow-list permits, and behind a firewall.
 *
 * <p>Limits beyond those of {@link dev.ordeal.containers.ContainerEnvironment}: connections to
 * ports that the plan does not name, and to services that are no members, bypass the links; IPv6
 * addresses are dropped.
 */
public final class ComposeEnvironment implements Environment {
  /** Users' agents keep their own, often long times, and their images may initialise databases. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  /** How long {@link #close} waits for a start to end that it has abandoned. */
  private static final Duration ABANDON_LIMIT = Duration.ofSeconds(20);

  private final EnvironmentPlan plan;
  private final World world;
  private final String toxiproxyImage;
  private volatile @Nullable RunningCopy running;
  private volatile Instant preparedAt = Instant.EPOCH;
  private volatile boolean closed;
  private volatile boolean abandoned;

  /** Held while containers are created, so that none appears after the others were removed. */
  private final ReentrantLock creating = new ReentrantLock();

  /**
   * @param plan names a compose file
   * @param toxiproxyImage the image of everything that is not the user's
   */
  public ComposeEnvironment(EnvironmentPlan plan, World world, String toxiproxyImage) {
    this.plan = plan;
    this.world = world;
    this.toxiproxyImage = toxiproxyImage;
  }

  @Override
  public EnvironmentPlan plan() {
    return plan;
  }

  @Override
  public void start() {
    creating.lock();
    try {
      startLocked();
    } finally {
      creating.unlock();
    }
  }

  private void startLocked() {
    if (running != null || closed) {
      throw new IllegalStateException("an environment is started once");
    }
    ContainerEngine engine = ContainerEngine.connect();
    engine.versions(toxiproxyImage);
    // Compose allows fewer characters in a project's name than the engine in a container's.
    String name = plan.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]+", "-");
    String id = ContainerNames.unique(name);
    RunningCopy copy =
        new RunningCopy(
            plan,
            world,
            new CopyContainers(engine, plan, id, toxiproxyImage, () -> abandoned || closed));
    running = copy;
    copy.start(START_LIMIT);
  }

  @Override
  public void recycle() {
    preparedAt = world.wallClock();
    creating.lock();
    try {
      running().recycle(START_LIMIT);
    } finally {
      creating.unlock();
    }
  }

  @Override
  public void abandonStart() {
    abandoned = true;
  }

  /** Without a restart. */
  @Override
  public void prepareNextTrial() {
    preparedAt = world.wallClock();
    running().prepareNextTrial(START_LIMIT);
  }

  @Override
  public void endSessions() {
    running().endSessions();
  }

  @Override
  public Faults faults() {
    return running().faults();
  }

  @Override
  public Operations operations() {
    return running().operations();
  }

  @Override
  public Sessions sessions() {
    return running().sessions();
  }

  @Override
  public Probes probes() {
    return running().probes();
  }

  @Override
  public List<Link> links() {
    return running().containers().addresses().links();
  }

  @Override
  public Access access() {
    return CopyAccess.of(running().containers().id(), plan, running().containers().addresses());
  }

  @Override
  public SortedMap<String, String> versions() {
    ContainerEngine engine = ContainerEngine.connect();
    SortedMap<String, String> versions = new TreeMap<>(engine.versions(toxiproxyImage));
    running().containers().images().forEach(image -> versions.putAll(engine.versions(image)));
    running().versions().forEach(versions::putIfAbsent);
    return versions;
  }

  /** Only lines since the environment was last prepared, as for Ordeal's own. */
  @Override
  public void collectLogs(Path folder) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new EnvironmentFailed("cannot make " + folder, e);
    }
    running().containers().collectLogs(preparedAt, folder);
  }

  @Override
  public void collectStates(Path folder) {
    CopyContainers containers = running().containers();
    Parallel.forEach(
        plan.nodes(),
        node -> ProcessStates.write(node, containers.processes(node).helper(), folder));
  }

  @Override
  public void close() {
    closed = true;
    boolean locked = awaitCreating();
    try {
      RunningCopy copy = running;
      running = null;
      if (copy != null) {
        copy.close();
      }
    } finally {
      if (locked) {
        creating.unlock();
      }
    }
  }

  private boolean awaitCreating() {
    try {
      return creating.tryLock(ABANDON_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private RunningCopy running() {
    RunningCopy copy = running;
    if (copy == null) {
      throw new IllegalStateException("the environment does not run");
    }
    return copy;
  }
}
