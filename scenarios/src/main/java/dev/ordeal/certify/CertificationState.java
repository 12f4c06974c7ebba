package dev.ordeal.certify;

import dev.ordeal.certificate.InstrumentError;
import dev.ordeal.certificate.OlderTrials;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.trials.FolderLock;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The folder of a certification, from which a later call resumes: {@code certification.json} has
 * the plan, {@code trials.jsonl} a line for each trial, {@code evidence} the run folders that are
 * kept. A line counts as soon as it is on the disk; one that a killed process left incomplete does
 * not.
 */
public final class CertificationState implements AutoCloseable {
  /**
   * The version of the files; a reader refuses newer ones. Only a plan with safety promises of its
   * scenarios has version 2.
   */
  private static final int SCHEMA = 2;

  static final String PLAN = RepeatCommand.CERTIFICATION;
  static final String TRIALS = "trials.jsonl";
  private static final String INSTRUMENT = "instrument.json";

  /** The version of a file is not a component of its record. */
  private static final JsonMapper READER =
      StoredJson.LINES.rebuild().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final Path folder;
  private final CertificationPlan plan;
  private final List<StoredTrial> trials;
  private final FileChannel lines;
  private final FolderLock lock;

  private CertificationState(
      Path folder,
      CertificationPlan plan,
      List<StoredTrial> trials,
      FileChannel lines,
      FolderLock lock) {
    this.folder = folder;
    this.plan = plan;
    this.trials = new ArrayList<>(trials);
    this.lines = lines;
    this.lock = lock;
  }

  /** The plan and the trials of a folder. */
  public record Content(CertificationPlan plan, List<StoredTrial> trials) {
    public Content {
      trials = List.copyOf(trials);
    }

    /**
     * Why {@code now} cannot resume here; empty if it can. Once all trials have run, any version of
     * Ordeal may write the certificate again.
     */
    public Optional<String> refusalOf(CertificationPlan now) {
      return new CertificationProgress(plan, trials).hasEnded()
          ? now.differenceBesideOrdeal(plan)
          : now.differenceFrom(plan);
    }

    /** When the last trial ended. */
    public Instant ended() {
      return trials.stream()
          .map(trial -> trial.started().plusMillis(Math.round(trial.seconds() * 1e3)))
          .max(Instant::compareTo)
          .orElse(plan.started());
    }
  }

  /** Whether {@code folder} has the state of a certification. */
  public static boolean isIn(Path folder) {
    return Files.isRegularFile(folder.resolve(PLAN));
  }

  /**
   * Reads the state of a certification.
   *
   * @throws UnreadableEvidence with the position, when a file is damaged or of a newer version
   */
  public static Content read(Path folder) {
    return new Content(readPlan(folder), trials(folder.resolve(TRIALS)));
  }

  /** As {@link #read}, without the trials. */
  public static CertificationPlan readPlan(Path folder) {
    return StoredJson.read(folder.resolve(PLAN), READER, CertificationPlan.class, SCHEMA);
  }

  private static List<StoredTrial> trials(Path file) {
    List<StoredTrial> trials = new ArrayList<>();
    String text = completeLines(file);
    for (String line : text.lines().toList()) {
      try {
        JsonNode stored = READER.readTree(line);
        OlderTrials.upgrade(stored.path("trial"));
        trials.add(READER.treeToValue(stored, StoredTrial.class));
      } catch (JacksonException damaged) {
        throw new UnreadableEvidence(
            "%s:%d:1: the file is damaged: this line is not a valid trial; restore it from a copy"
                .formatted(file, trials.size() + 1),
            damaged);
      }
    }
    return trials;
  }

  private static String completeLines(Path file) {
    String text = Files.exists(file) ? TextFiles.read(file) : "";
    return text.substring(0, text.lastIndexOf('\n') + 1);
  }

  /**
   * Writes the plan of a certification that begins now.
   *
   * @throws UnreadableEvidence when another process has begun one in the folder
   */
  public static CertificationState begin(Path folder, CertificationPlan plan) {
    return open(folder, Optional.of(plan));
  }

  /**
   * Opens the state to add trials to it.
   *
   * @throws UnreadableEvidence when it is damaged, or another process adds trials to it
   */
  public static CertificationState open(Path folder) {
    return open(folder, Optional.empty());
  }

  private static CertificationState open(Path folder, Optional<CertificationPlan> newPlan) {
    try {
      var lock = FolderLock.of(folder, "--folder");
      try {
        if (newPlan.isPresent()) {
          writePlan(folder, newPlan.get());
        }
        Content content = read(folder);
        return new CertificationState(
            folder, content.plan(), content.trials(), openLines(folder.resolve(TRIALS)), lock);
      } catch (RuntimeException | IOException failure) {
        lock.close();
        throw failure;
      }
    } catch (IOException error) {
      throw new UncheckedIOException("could not write in " + folder, error);
    }
  }

  private static void writePlan(Path folder, CertificationPlan plan) throws IOException {
    if (isIn(folder)) {
      throw new UnreadableEvidence(
          folder
              + ":1:1: another process has started a certification in this folder; use another"
              + " --folder");
    }
    if (!completeLines(folder.resolve(TRIALS)).isEmpty()) {
      throw new UnreadableEvidence(
          "%s:1:1: the %s of these trials is missing; restore it, or use another --folder"
              .formatted(folder.resolve(TRIALS), PLAN));
    }
    for (TestedFile file : plan.files()) {
      if (file.path().equals(TestedFiles.OBJECTIVE)) {
        AtomicFile.save(folder.resolve(file.path()), file.text());
      }
    }
    AtomicFile.write(
        folder.resolve(PLAN),
        withVersion(plan, plan.promisesOfObjective().equals(plan.promises()) ? 1 : SCHEMA));
  }

  /** Cuts off a line that a killed process left incomplete. */
  private static FileChannel openLines(Path file) throws IOException {
    int complete = completeLines(file).getBytes(StandardCharsets.UTF_8).length;
    try (var lines = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lines.truncate(complete);
    }
    return FileChannel.open(file, StandardOpenOption.APPEND);
  }

  private static String withVersion(Object content, int version) {
    ObjectNode versioned = StoredJson.INDENTED.createObjectNode().put(StoredJson.VERSION, version);
    versioned.setAll((ObjectNode) StoredJson.INDENTED.valueToTree(content));
    return StoredJson.INDENTED.writeValueAsString(versioned) + "\n";
  }

  /** Adds a trial; it is on the disk afterwards. */
  public void add(StoredTrial trial) {
    try {
      ByteBuffer line =
          StandardCharsets.UTF_8.encode(StoredJson.LINES.writeValueAsString(trial) + "\n");
      while (line.hasRemaining()) {
        lines.write(line);
      }
      lines.force(true);
      trials.add(trial);
    } catch (IOException error) {
      throw new UncheckedIOException("could not write in " + folder, error);
    }
  }

  public Path folder() {
    return folder;
  }

  /** The folder of the run folders. */
  public Path evidence() {
    return folder.resolve("evidence");
  }

  public CertificationPlan plan() {
    return plan;
  }

  /** All trials so far, in the order in which they ran. */
  public List<StoredTrial> trials() {
    return List.copyOf(trials);
  }

  /** Keeps the last measured error of the instrument. */
  public static void write(Path folder, InstrumentError error) {
    TextFiles.save(folder.resolve(INSTRUMENT), withVersion(error, 1));
  }

  /** The last measured error of the instrument; empty if it was not measured. */
  public static Optional<InstrumentError> instrument(Path folder) {
    Path file = folder.resolve(INSTRUMENT);
    return Files.isRegularFile(file)
        ? Optional.of(StoredJson.read(file, READER, InstrumentError.class, SCHEMA))
        : Optional.empty();
  }

  @Override
  public void close() {
    try (lock) {
      lines.close();
    } catch (IOException error) {
      throw new UncheckedIOException("could not close " + folder, error);
    }
  }
}
