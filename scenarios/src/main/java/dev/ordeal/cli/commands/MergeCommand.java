package dev.ordeal.cli.commands;

import dev.ordeal.certificate.SigningKey;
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
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.explore.ExplorationState;
import dev.ordeal.terminal.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    StoreKind store = shards.getFirst().storeKind();
    for (int i = 1; i < shards.size(); i++) {
      if (shards.get(i).storeKind() != store) {
        errors.add(
            "%s: the exploration ran on %s, but that in %s on %s; merge only shards of one store"
                .formatted(
                    folders.get(i),
                    shards.get(i).storeKind().title(),
                    folders.getFirst(),
                    store.title()));
      }
      if (shards.get(i).generatorVersion() != shards.getFirst().generatorVersion()) {
        errors.add(
            "%s: the exploration used generator %d, but that in %s used %d; merge only shards of one version"
                .formatted(
                    folders.get(i),
                    shards.get(i).generatorVersion(),
                    folders.getFirst(),
                    shards.getFirst().generatorVersion()));
      }
    }
    requireValidInput();
    ExplorationState sum = shards.stream().reduce(ExplorationState::and).orElseThrow();
    into.ifPresent(sum::write);
    return new ExplorationPrinter(out()).print(sum);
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
      return ExitCode.INCONCLUSIVE;
    }
    if (into.isPresent()) {
      SigningKey signingKey = SigningKey.at(key);
      joined.write(into.get());
      return CertificateOutput.write(content, into.get(), signingKey, out);
    }
    for (Path folder : folders) {
      content = KeptRuns.checked(content, folder);
    }
    printer.printResults(CertificationReport.of(content, Path.of(""), Optional.empty()));
    out.println("No certificate was written; add --into FOLDER to write one.");
    return ExitCode.of(CertificationPage.outcome(progress.result()));
  }
}
