package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.Ordeal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import picocli.CommandLine;

/**
 * {@code formats/certified-1.zip}, which must never change: the files, the folder and the
 * certificate of a certification by release 4c10f369. It is shown; each of its five simulated
 * trials lost writes, and the one with seed 4 missed the objective but kept the scenario's own
 * bound.
 */
public record CertifiedSample(Path folder) {
  public static CertifiedSample in(Path folder) throws IOException {
    try (var zip =
        new ZipInputStream(
            Objects.requireNonNull(
                CertifiedSample.class.getResourceAsStream("/formats/certified-1.zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = folder.resolve(entry.getName());
        Files.createDirectories(file.resolveSibling(""));
        Files.copy(zip, file);
      }
    }
    return new CertifiedSample(folder);
  }

  public Path state() {
    return folder.resolve("state");
  }

  public Path run(int seed) {
    return state().resolve("evidence/cut-reference-5-1-2-simulated-" + seed);
  }

  /** Certifies the objective in {@code state}, with a new key. */
  public Called certify(Path state) {
    return Called.with(
        "certify",
        folder.resolve("goal.yaml").toString(),
        "--world",
        "simulated",
        "--seed",
        "1",
        "--folder",
        state.toString(),
        "--key",
        folder.resolve("new.pem").toString());
  }

  /** Verifies the certificate as it was released. */
  Called verify() {
    return verify(state().resolve("certificate.html"), folder.resolve("key.pub"));
  }

  /** Verifies on a day on which the released certificates were in date. */
  static Called verify(Path certificate, Path key, String... options) {
    return verifyAt(Instant.parse("2026-12-26T00:00:00Z"), certificate, key, options);
  }

  static Called verifyAt(Instant now, Path certificate, Path key, String... options) {
    var output = new StringWriter();
    var error = new StringWriter();
    int exitCode =
        new CommandLine(new VerifyCommand(InstantSource.fixed(now)))
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(error, true))
            .setExecutionExceptionHandler(Ordeal.commandLine().getExecutionExceptionHandler())
            .execute(
                Stream.concat(
                        Stream.of(certificate.toString(), "--key", key.toString()),
                        Stream.of(options))
                    .toArray(String[]::new));
    return new Called(exitCode, output.toString(), error.toString());
  }

  /**
   * Verifies a certificate of trials in containers, as release 4c10f369 shipped it, or 30ac437d for
   * {@code fast-failover}.
   *
   * @param options further options of {@code verify}
   */
  static Called verifyReleased(String name, String... options) {
    Path samples =
        Path.of(
            System.getProperty("ordeal.home"),
            "reports/src/test/resources/formats/certified-in-containers");
    return verify(samples.resolve(name + ".json"), samples.resolve(name + ".pub"), options);
  }

  public static void change(Path file, String from, String to) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(from);
    Files.writeString(file, text.replace(from, to));
  }

  /** Removes the scenario's ban on lost writes, so that a new certification can be shown. */
  public CertifiedSample allowingLoss() throws IOException {
    Path scenario = folder.resolve("cut.yaml");
    Files.writeString(
        scenario, Files.readString(scenario).replaceFirst(" *acknowledged-writes-lost.*\n", ""));
    return this;
  }
}
