package dev.ordeal.cli.commands;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certify.AttemptLog;
import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertificationProgress;
import dev.ordeal.certify.CertificationReport;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.JoinedShards;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.StoredTrial;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.output.CertificateOutput;
import dev.ordeal.cli.output.CertificationPrinter;
import dev.ordeal.cli.output.ExplorationPrinter;
import dev.ordeal.explore.ExplorationState;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.FolderLock;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Merges the shards of an exploration, or of a certification. */
@Command(
    name = "merge",
    description = "Combines the shards of an exploration or a certification and prints the result.")
public final class MergeCommand extends Subcommand {
  @Parameters(arity = "1..*", paramLabel = "FOLDER", description = "Folders written with --shard.")
  private List<Path> folders = List.of();

  @Option(
      names = "--into",
      paramLabel = "FOLDER",
      description =
          "Also writes the merged result to this folder; for a certification, with its"
              + " certificate.")
  private Optional<Path> into = Optional.empty();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key for signing the certificate, as in `ordeal certify`.")
  private Path key = SigningKey.usualFile();

  @Override
  ExitCode run() {
    if (folders.stream().anyMatch(CertificationState::isIn)) {
      return certification();
    }
    folders.stream()
        .filter(folder -> !ExplorationState.isIn(folder))
        .forEach(folder ->
            errors.add(
                folder
                    + ": no exploration found; specify folders written by `ordeal explore` or"
                    + " `ordeal certify`"));
    into.flatMap(folder -> OutputFolder.problem("--into", folder)).ifPresent(errors::add);
    requireValidInput();
    List<ExplorationState> shards = folders.stream().map(ExplorationState::read).toList();
    for (int i = 1; i < shards.size(); i++) {
      Path folder = folders.get(i);
      obstacle(shards, i).ifPresent(text -> errors.add(folder + ": " + text));
    }
    requireValidInput();
    ExplorationState sum = shards.stream().reduce(ExplorationState::and).orElseThrow();
    into.ifPresent(folder -> write(sum, folder));
    return new ExplorationPrinter(out()).print(sum);
  }

  /** Why the shard at {@code index} cannot be added to those before it. */
  private Optional<String> obstacle(List<ExplorationState> shards, int index) {
    ExplorationState first = shards.getFirst();
    ExplorationState shard = shards.get(index);
    if (shard.storeKind() != first.storeKind()) {
      return Optional.of(
          "the exploration ran on %s, but that in %s on %s; merge only shards of one store"
              .formatted(shard.storeKind().title(), folders.getFirst(), first.storeKind().title()));
    }
    if (shard.generatorVersion() != first.generatorVersion()) {
      return Optional.of(
          "the exploration used generator %d, but that in %s used %d; merge only shards of one version"
              .formatted(shard.generatorVersion(), folders.getFirst(), first.generatorVersion()));
    }
    if (!shard.environmentNames().equals(first.environmentNames())) {
      return Optional.of(
          "the exploration used other environments than that in %s; merge only shards with the same --environment"
              .formatted(folders.getFirst()));
    }
    for (int i = 0; i < index; i++) {
      OptionalLong shared = shard.firstSeedSharedWith(shards.get(i));
      if (shared.isPresent()) {
        return Optional.of(
            "seed %d is also in %s; name each shard only once, and give each its own --shard or --seed"
                .formatted(shared.getAsLong(), folders.get(i)));
      }
    }
    return Optional.empty();
  }

  private void write(ExplorationState sum, Path folder) {
    try (var _ = FolderLock.of(folder, "--into")) {
      if (ExplorationState.isIn(folder) && !sum.contains(ExplorationState.read(folder))) {
        throw invalidInput(
            "--into: "
                + folder
                + " contains other results, which would be lost; specify a new folder");
      }
      sum.write(folder);
    }
  }

  private ExitCode certification() {
    folders.stream()
        .filter(folder -> !CertificationState.isIn(folder))
        .forEach(folder ->
            errors.add(
                folder
                    + ": no certification found; specify only folders written by `ordeal"
                    + " certify`"));
    into.flatMap(folder -> OutputFolder.problem("--into", folder)).ifPresent(errors::add);
    into.filter(CertificationState::isIn)
        .ifPresent(folder ->
            errors.add(
                "--into: " + folder + " already contains a certification; specify a new folder"));
    requireValidInput();
    JoinedShards joined = JoinedShards.of(folders);
    List<StoredTrial> checked = new ArrayList<>();
    for (Path folder : folders) {
      CertificationState.Content shard = KeptRuns.checked(CertificationState.read(folder), folder);
      CertificationReport.requireConsistent(shard, folder);
      checked.addAll(shard.trials());
    }
    CertificationState.Content content = joined.content();
    PrintWriter out = out();
    var printer = new CertificationPrinter(out, content.plan());
    printer.printPlan();
    var progress = new CertificationProgress(content.plan(), content.trials());
    if (!progress.hasEnded()) {
      into.ifPresent(joined::write);
      printer.printProgress(progress, Instant.EPOCH, Duration.ZERO);
      printer.printSafety(checked);
      out.println(
          "Trials are missing, so there is no result yet; "
              + into.map(folder -> "run them with `ordeal certify` and --folder " + folder)
                  .orElse("merge all shards"));
      return printer.printRefuted(progress) ? ExitCode.BROKEN : ExitCode.INCONCLUSIVE;
    }
    if (into.isPresent()) {
      SigningKey signingKey = SigningKey.at(key);
      joined.write(into.get());
      try (var _ = FolderLock.of(into.get(), "--into")) {
        return CertificateOutput.write(
            content, into.get(), signingKey, AttemptLog.beside(key), out);
      }
    }
    for (Path folder : folders) {
      content = KeptRuns.checked(content, folder);
    }
    Certification certification = CertificationReport.of(content, Path.of(""), Optional.empty());
    if (CertificateOutput.printIfContradicted(certification, content.plan(), folders, out)) {
      return ExitCode.INCONCLUSIVE;
    }
    printer.printResults(certification);
    out.println("No certificate was written; add --into FOLDER to write one.");
    out.println(TerminalText.line(CertificateText.headline(certification)) + ".");
    return ExitCode.of(CertificationPage.outcome(certification.result()));
  }
}
