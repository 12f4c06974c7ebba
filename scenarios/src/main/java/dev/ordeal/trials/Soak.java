package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.containers.Environments;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.language.Scenario;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs scenarios one after the other in one environment of containers that is never recycled, to
 * find lasting effects of faults, such as leaks or nodes that do not recover. Every round is a
 * separate trial with its own scenario file and run folder, and must settle; the next one continues
 * from its final state.
 */
public final class Soak implements AutoCloseable {
  private final World world;
  private final Settings settings;
  private volatile @Nullable Environment environment;
  private final CurrentTrial currentTrial = new CurrentTrial();

  /**
   * The settings of a soak.
   *
   * @param scenarios the scenario of each seed, all of one environment
   * @param first the seed of the first round; each further one has the next
   * @param time the duration; a round that has begun is completed
   * @param rounds the maximum number of rounds
   * @param keepsGoing whether to continue after a broken promise
   * @param folder the folder for the scenario file and the run folder of every round
   */
  public record Settings(
      LongFunction<Scenario> scenarios,
      long first,
      Duration time,
      int rounds,
      boolean keepsGoing,
      Path folder) {}

  public Soak(Settings settings) {
    this.world = JavaErrors.ofThisProcess().world(settings.first());
    this.settings = settings;
  }

  /**
   * Runs rounds until the time is up, a promise is broken, or {@link #interrupt} is called.
   *
   * @param progress receives every round as soon as it is judged
   * @param notes receives each note on the environment once, as a line
   * @throws RuntimeException if Ordeal itself failed, or the environment does not become steady
   */
  public List<SoakRound> run(Consumer<SoakRound> progress, Consumer<String> notes) {
    var startNotes = new StartNotes(notes);
    Moment begin = world.monotonic();
    List<SoakRound> rounds = new ArrayList<>();
    boolean continues = true;
    while (continues
        && rounds.size() < settings.rounds()
        && !currentTrial.isInterrupted()
        && world.monotonic().since(begin).compareTo(settings.time()) < 0) {
      SoakRound round;
      try {
        round = round(rounds.size() + 1, startNotes);
      } catch (EnvironmentFailed failure) {
        if (currentTrial.isInterrupted()) {
          // An interruption abandons the start of a round. The earlier rounds still count.
          break;
        }
        throw failure;
      }
      rounds.add(round);
      progress.accept(round);
      continues = settings.keepsGoing() || round.judgement().outcome() != Outcome.FAIL;
    }
    return rounds;
  }

  private SoakRound round(int number, StartNotes notes) {
    long seed = settings.first() + number - 1;
    Scenario scenario = settings.scenarios().apply(seed);
    String name = String.format(Locale.ROOT, "round-%04d", number);
    Path file = write(settings.folder().resolve(name + ".yaml"), scenario.text());
    boolean isFirst = environment == null;
    Environment current = environment(scenario);
    Path run = settings.folder().resolve(name);
    Moment begin = world.monotonic();
    var trial =
        new Trial(
            scenario,
            file,
            seed,
            JavaErrors.ofThisProcess().world(seed),
            current,
            run,
            List.of(notes));
    currentTrial.started(trial);
    try {
      Trial.Result result =
          trial.run(isFirst ? Environment::start : _ -> current.prepareNextTrial());
      return new SoakRound(
          number,
          file,
          run,
          seed,
          result.judgement(),
          result.safety(),
          world.monotonic().since(begin),
          current instanceof ContainerEnvironment own ? own.agentUses() : List.of());
    } finally {
      currentTrial.ended();
    }
  }

  private Environment environment(Scenario scenario) {
    Environment current = environment;
    if (current == null) {
      // A later round may skew a clock, which must be prepared at the start. Busy schedules
      // have no such fault, and it would slow their servers down.
      boolean isBusy = !scenario.workload().background().isEmpty();
      current =
          Environments.of(isBusy ? scenario.plan() : scenario.plan().withSkewableClocks(), world);
      environment = current;
    }
    return current;
  }

  private static Path write(Path file, String text) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      return AtomicFile.save(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException("could not write " + file, e);
    }
  }

  /** Interrupts the current round and starts no other one. May be called from any thread. */
  public void interrupt() {
    currentTrial.interrupt();
  }

  /** Removes the environment completely. */
  @Override
  public void close() {
    Environment current = environment;
    if (current != null) {
      current.close();
    }
  }
}
