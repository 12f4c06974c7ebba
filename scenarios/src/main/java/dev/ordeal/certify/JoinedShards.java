package dev.ordeal.certify;

import dev.ordeal.certificate.KeptEvidence;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.trials.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Joins the shards of a certification that ran on several machines, for {@code merge}. */
public record JoinedShards(List<Path> folders, CertificationState.Content content) {

  /**
   * Reads the shards.
   *
   * @param folders at least one
   * @throws UnreadableEvidence when they are damaged or do not belong together
   */
  public static JoinedShards of(List<Path> folders) {
    CertificationPlan plan = CertificationState.read(folders.getFirst()).plan();
    Map<String, Path> recorded = new LinkedHashMap<>();
    List<List<StoredTrial>> shards = new ArrayList<>();
    Set<TestMachine> machines = new LinkedHashSet<>();
    for (Path folder : folders) {
      CertificationState.Content shard = CertificationState.read(folder);
      shard
          .plan()
          .differenceFrom(plan)
          .ifPresent(difference -> {
            throw new UnreadableEvidence(
                "%s:1:1: cannot merge this shard with %s: %s; all shards need the same command, files and release"
                    .formatted(folder, folders.getFirst(), difference));
          });
      List<StoredTrial> trials = new ArrayList<>();
      shards.add(trials);
      Optional<TestMachine> machine = Optional.empty();
      for (StoredTrial trial : shard.trials()) {
        if (trial.machine().isPresent()) {
          machine = trial.machine();
          for (TestMachine earlier : machines) {
            requireSameVersions(folder, machine.get(), earlier);
          }
          machines.add(machine.get());
        }
        String name = trial.trial().scenario() + ", seed " + trial.trial().seed();
        Path other = recorded.put(name, folder);
        if (other != null) {
          throw new UnreadableEvidence(
              "%s:1:1: the trial of %s is also in %s; name each shard only once"
                  .formatted(folder, name, other));
        }
        trials.add(trial.on(machine));
      }
      if (shard.plan().started().isBefore(plan.started())) {
        plan = shard.plan();
      }
    }
    // Interleaved trials of several machines would hide a correlation of successive ones.
    List<StoredTrial> trials =
        shards.stream()
            .filter(shard -> !shard.isEmpty())
            .sorted(Comparator.comparing(shard -> shard.getFirst().started()))
            .flatMap(List::stream)
            .toList();
    return new JoinedShards(
        List.copyOf(folders), new CertificationState.Content(plan.whole(), trials));
  }

  private static void requireSameVersions(Path folder, TestMachine one, TestMachine other) {
    List<String> others = one.otherVersionsThan(other);
    if (!others.isEmpty()) {
      throw new UnreadableEvidence(
          "%s:1:1: this shard ran with %s as in the other shards; merge only shards with the same versions"
              .formatted(folder, String.join(", ", others)));
    }
  }

  /** Writes the state of the whole certification, with the evidence that was kept. */
  public void write(Path into) {
    try (var state = CertificationState.begin(into, content.plan())) {
      fill(state);
    }
  }

  /** A failure leaves no part of a certification, so that the shards can be merged again. */
  private void fill(CertificationState state) {
    Path into = state.folder();
    try {
      for (StoredTrial trial : content.trials()) {
        Optional<KeptEvidence> kept = trial.trial().kept();
        if (kept.isPresent()) {
          copy(kept.get().path(), into);
          copy(kept.get().path() + UnrecordedTrial.ASIDE, into);
        }
        state.add(trial);
      }
      folders.stream()
          .flatMap(folder -> CertificationState.instrument(folder).stream())
          .max(Comparator.comparingDouble(error -> Math.abs(error.worstSeconds())))
          .ifPresent(worst -> CertificationState.write(into, worst));
    } catch (UncheckedIOException failure) {
      content.trials().stream()
          .flatMap(trial -> trial.trial().kept().stream())
          .flatMap(kept -> Stream.of(kept.path(), kept.path() + UnrecordedTrial.ASIDE))
          .map(into::resolve)
          .filter(run -> run.normalize().startsWith(state.evidence().normalize()))
          .forEach(Folders::remove);
      Stream.of(CertificationState.TRIALS, CertificationState.PLAN)
          .map(into::resolve)
          .forEach(Folders::remove);
      throw failure;
    }
  }

  private void copy(String run, Path into) {
    for (Path folder : folders) {
      Path from = folder.resolve(run);
      if (Files.isDirectory(from)) {
        try (Stream<Path> files = Files.walk(from)) {
          for (Path file : files.toList()) {
            // A folder comes before what is in it.
            Path to = into.resolve(run).resolve(from.relativize(file).toString());
            if (Files.isDirectory(file)) {
              Files.createDirectories(to);
            } else {
              Files.copy(file, to);
            }
          }
        } catch (IOException error) {
          throw new UncheckedIOException("could not copy " + from, error);
        }
      }
    }
  }
}
