package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.language.Scenario;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TextFiles;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A soak test: runs scenarios one after the other in one environment of containers that is never
 * recycled, to find lasting effects of faults, such as leaks or nodes that do not recover. Every
 * round is a separate trial with its own scenario file and run folder, and must settle; the next
 * one continues from its final state.
 *
 * @param scenarios the scenario of each seed, all of one environment
 * @param first the seed of the first round; each further one has the next
 * @param time the duration; a round that has begun is completed
 * @param rounds the maximum number of rounds
 * @param keepsGoing whether to continue after a broken promise
 * @param folder the folder for the scenario file and the run folder of every round
 */
public record Soak(
    LongFunction<Scenario> scenarios,
    long first,
    Duration time,
    int rounds,
    boolean keepsGoing,
    Path folder) {
  /**
   * Runs rounds until the time is up, a promise is broken, or {@code series} is interrupted.
   *
   * @param series one that reuses {@link Reuse#EVERYTHING}
   * @param progress receives every round as soon as it is judged
   * @param notes receives each note on the environment once, as a line
   * @throws RuntimeException if Ordeal itself failed, or the environment does not become steady
   */
  public List<SoakRound> run(
      TrialSeries series, Consumer<SoakRound> progress, Consumer<String> notes) {
    var startNotes = new StartNotes(notes);
    World clock = RealWorld.of(first);
    Moment begin = clock.monotonic();
    List<SoakRound> done = new ArrayList<>();
    try {
      series.repeat(
          time.isPositive() ? rounds : 0,
          index -> {
            SoakRound round = round(series, index + 1, startNotes, clock);
            done.add(round);
            progress.accept(round);
            if ((!keepsGoing && round.judgement().outcome() == Outcome.FAIL)
                || clock.monotonic().since(begin).compareTo(time) >= 0) {
              series.requestEnd();
            }
          });
    } catch (EnvironmentFailed failure) {
      // An interruption abandons the start of a round. The earlier rounds still count.
      if (!series.isInterrupted()) {
        throw failure;
      }
    }
    return done;
  }

  private SoakRound round(TrialSeries series, int number, StartNotes notes, World clock) {
    long seed = first + number - 1;
    Scenario scenario = scenarios.apply(seed);
    String name = String.format(Locale.ROOT, "round-%04d", number);
    Path file = TextFiles.save(folder.resolve(name + ".yaml"), scenario.text());
    Moment begin = clock.monotonic();
    Trial.Result result =
        series.run(
            TrialSet.asWritten(file, scenario, false), seed, folder.resolve(name), List.of(notes));
    return new SoakRound(
        number,
        file,
        result.folder(),
        seed,
        result.judgement(),
        result.safety(),
        clock.monotonic().since(begin),
        series.environment().orElse(null) instanceof ContainerEnvironment own
            ? own.agentUses()
            : List.of());
  }
}
