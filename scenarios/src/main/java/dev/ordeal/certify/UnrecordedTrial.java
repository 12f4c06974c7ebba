package dev.ordeal.certify;

import dev.ordeal.checks.Outcome;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.safety.Safety;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.Folders;
import dev.ordeal.trials.StoredVerdict;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A trial of a certification that has no recorded result yet, and the rules for resuming it. It may
 * have a run folder already, if the process or the machine ended in the middle of it.
 *
 * <p>Whether it is run again must not depend on whether it went well. So it counts if its evidence
 * is complete, or shows a broken promise already. Otherwise it is run again with the same seed,
 * once: what is cut off a second time is inconclusive.
 *
 * @param folder the run folder
 */
record UnrecordedTrial(TrialSet set, long seed, Path folder) {
  /** Holds how many bytes of the events count. */
  private static final String COUNTED = "counted-bytes";

  static final String ASIDE = "-cut-off";

  /** Whether the trial was begun before and cut off. */
  boolean wasCutOff() {
    return Files.exists(aside());
  }

  /** Where the evidence of the first attempt is kept. */
  Path aside() {
    return folder.resolveSibling(folder.getFileName() + ASIDE);
  }

  /** The result that counts; empty if the trial is to be run, in which case the folder is free. */
  Optional<FinishedTrial> result() {
    if (!Files.exists(folder)) {
      return Optional.empty();
    }
    dropUncountedEvents();
    Optional<Judgement> judgement = judge();
    if (judgement.isPresent() || wasCutOff()) {
      String failure = judgement.isPresent() ? "" : "it was interrupted twice";
      return Optional.of(new FinishedTrial(set, seed, folder, judgement, failure));
    }
    putAside();
    return Optional.empty();
  }

  /** As {@link #result}, after an attempt that failed, even if it left no evidence. */
  Optional<FinishedTrial> resultOfFailure() {
    Optional<FinishedTrial> result = result();
    if (result.isEmpty() && !wasCutOff()) {
      putAside();
    }
    return result;
  }

  /**
   * Takes back an attempt that a full disk ended, so that it is none of the two. Evidence that
   * counts stays, and so does the first sight of lost writes or split brain. This needs no space.
   */
  void withdraw() {
    if (evidence().flatMap(this::counting).isPresent()) {
      return;
    }
    if (KeptRuns.safetyOfAttempt(folder).hasViolation()
        && !KeptRuns.safetyOfAttempt(aside()).hasViolation()) {
      Folders.remove(aside());
      putAside();
    } else {
      Folders.remove(folder);
    }
  }

  private void putAside() {
    try {
      if (Files.exists(folder)) {
        Files.move(folder, aside());
      } else {
        Files.createDirectories(aside());
      }
    } catch (IOException error) {
      throw new UncheckedIOException("could not move " + folder, error);
    }
  }

  /** Lost writes and split brain in the trial, after it has run. */
  Safety safety(FinishedTrial finished) {
    Safety measured = finished.safety().measured();
    return measured.equals(Safety.UNKNOWN)
        ? KeptRuns.safety(folder)
        : KeptRuns.safety(folder, measured);
  }

  /** Marks the events so far as all that count. */
  void endEvidence() {
    Path events = new RunFolder(folder).events();
    try {
      if (Files.isRegularFile(events)) {
        AtomicFile.save(folder.resolve(COUNTED), Long.toString(Files.size(events)));
      }
    } catch (IOException error) {
      throw new UncheckedIOException("could not write in " + folder, error);
    }
  }

  private void dropUncountedEvents() {
    Path counted = folder.resolve(COUNTED);
    if (!Files.isRegularFile(counted)) {
      return;
    }
    try (var events = FileChannel.open(new RunFolder(folder).events(), StandardOpenOption.WRITE)) {
      events.truncate(Long.parseLong(Files.readString(counted)));
      Files.delete(counted);
      new RunFolder(folder).seal();
    } catch (IOException error) {
      throw new UncheckedIOException("could not write in " + folder, error);
    }
  }

  /** The judgement that counts, stored with the evidence. */
  private Optional<Judgement> judge() {
    var run = new RunFolder(folder);
    return evidence()
        .flatMap(evidence ->
            counting(evidence)
                .map(judgement -> {
                  if (run.sha256().isEmpty()) {
                    // A killed process left no checksums, and the certificate names the evidence by
                    // them.
                    run.seal();
                  }
                  StoredVerdict.write(run, judgement, evidence);
                  return judgement;
                }));
  }

  private Optional<Evidence> evidence() {
    try {
      return Optional.of(new RunFolder(folder).read());
    } catch (UnreadableEvidence cutOffAtTheStart) {
      return Optional.empty();
    }
  }

  private Optional<Judgement> counting(Evidence evidence) {
    boolean isComplete = evidence.of(Event.RunEnded.class).anyMatch(Event.RunEnded::completed);
    return Optional.of(Judgement.of(set.scenario(), evidence))
        .filter(judgement -> isComplete || judgement.outcome() == Outcome.FAIL);
  }
}
