package dev.ordeal.containers;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.exception.ConflictException;
import dev.ordeal.containers.application.ContainerScript;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoragePlan;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.testcontainers.utility.MountableFile;

/**
 * A cached volume with a data directory that already holds an environment's {@code data}. It
 * outlasts the run, and is found again by the source, the version of PostgreSQL and the passwords.
 * A user's file is removed with the environment, unless it is to be cached.
 */
final class DataCache {
  static final String FOLDER = "/opt/ordeal/data";

  private static final NodeName LOADER = new NodeName("ordeal-loader");
  private static final Duration CALL_LIMIT = Duration.ofMinutes(1);
  private static final Duration LOAD_LIMIT = Duration.ofHours(6);
  private static final double MEGABYTES_PER_SCALE = 15;

  /** Raise it when {@code make-template} or {@code load-data} begins to write other data. */
  private static final int FORMAT = 1;

  /** The exit code of {@code load-data}. */
  private static final int TOO_LARGE = 9;

  /** The size of the databases that every node has. */
  private static final int EMPTY_MEGABYTES = 38;

  private final ContainerEngine engine;
  private final EnvironmentPlan plan;
  private final StoragePlan.Data data;
  private final String source;
  private final String volume;
  private final boolean isKept;
  private final Map<String, String> volumeLabels;

  /**
   * @throws UnsupportedProject if a file cannot be read
   */
  DataCache(
      ContainerEngine engine, EnvironmentPlan plan, StoragePlan.Data data, String environment) {
    this.engine = engine;
    this.plan = plan;
    this.data = data;
    source =
        switch (data) {
          case StoragePlan.Generated size -> "pgbench at scale " + scale(size);
          case StoragePlan.FromFile file -> "the file with SHA-256 " + hash(file);
        };
    String tools = new MemberImages(plan).tools();
    var image = engine.client().inspectImageCmd(tools).exec();
    Map<String, String> labels =
        Objects.requireNonNullElse(requireNonNull(image.getConfig()).getLabels(), Map.of());
    String key =
        FORMAT
            + source
            + (plan.storage().hasChecksums() ? "" : " without checksums")
            + labels.get("dev.ordeal.version.postgresql")
            + labels.get("dev.ordeal.passwords")
            // A user's image may have another template.
            + (plan.images().custom().containsValue(tools) ? image.getId() : "");
    isKept = !(data instanceof StoragePlan.FromFile file) || file.isCached();
    volume =
        isKept
            ? "ordeal-data-" + Sha256.of(key.getBytes(StandardCharsets.UTF_8)).substring(0, 24)
            : environment + "-ordeal-data";
    volumeLabels = isKept ? Map.of("ordeal-data", source) : ContainerEngine.labels(environment);
  }

  void removeUnlessKept() {
    if (!isKept) {
      new DataVolume(engine, volume).remove();
    }
  }

  private static long scale(StoragePlan.Generated size) {
    return Math.round(size.megabytes() / MEGABYTES_PER_SCALE);
  }

  private static String hash(StoragePlan.FromFile file) {
    try {
      if (!Files.isRegularFile(file.path())) {
        throw new IOException("not a regular file");
      }
      return Sha256.of(file.path());
    } catch (IOException e) {
      throw new UnsupportedProject(
          file.name().position(),
          "could not read the file " + file.path(),
          "check its path and permissions");
    }
  }

  String volume() {
    return volume;
  }

  /**
   * Loads the data unless it is cached, and describes it.
   *
   * @throws UnsupportedProject if it is invalid, or too large
   */
  String fill(EnvironmentContainers containers, Function<Duration, Wait> within) {
    if (data instanceof StoragePlan.Generated size && size.megabytes() > capacity()) {
      throw tooLarge();
    }
    var cache = DataVolume.createOnDisk(engine, volume, volumeLabels);
    boolean isMissing = false;
    try (var _ = Waiting.begin("the data to be loaded")) {
      MemberContainer loader = containers.startTools(plan, LOADER, Map.of(FOLDER, volume));
      ExecAnswer cached = loader.exec("postgres", CALL_LIMIT, "load-data", "size");
      isMissing = !cached.ok();
      String size = isMissing ? load(loader, within.apply(LOAD_LIMIT)) : cached.output();
      isMissing = false;
      long megabytes = Math.max(1, Long.parseLong(size.strip()) - EMPTY_MEGABYTES);
      if (megabytes > limit()) {
        throw tooLarge();
      }
      return megabytes + " MB from " + source;
    } finally {
      containers.remove(LOADER);
      if (isMissing) {
        removeUnlessShared(cache);
      }
    }
  }

  private static void removeUnlessShared(DataVolume cache) {
    try {
      cache.remove();
    } catch (ConflictException e) {
      // Another run is loading the same data.
    }
  }

  private String load(MemberContainer loader, Wait wait) {
    loader.exec("root", CALL_LIMIT, "chown", "postgres:", FOLDER);
    String arguments =
        switch (data) {
          case StoragePlan.Generated size -> "pgbench " + scale(size);
          case StoragePlan.FromFile file -> {
            loader
                .container()
                .copyFileToContainer(MountableFile.forHostPath(file.path(), 0644), "/tmp/source");
            yield "file /tmp/source";
          }
        };
    var script =
        ContainerScript.of(
            loader,
            (plan.storage().hasChecksums() ? "" : NoChecksums.IN_TEMPLATE + " && ")
                + "load-data "
                + arguments
                + " "
                + (limit() + EMPTY_MEGABYTES),
            Map.of());
    wait.until(() -> script.await(Duration.ofSeconds(1)).isPresent(), "timed out loading the data");
    Command.Result result = script.await(Duration.ZERO).orElseThrow();
    if (result.status().equals(Optional.of(0))) {
      return result.output();
    }
    throw result.status().equals(Optional.of(TOO_LARGE))
        ? tooLarge()
        : refusal(
            "could not load the data: "
                + result.output().strip().replaceFirst("^psql:<stdin>:", "line "),
            result.output().contains("role \"")
                ? "use pg_dump --format=custom, or --no-owner --no-acl"
                : "check that it loads into an empty database of this version");
  }

  private long capacity() {
    return Math.min(StoragePlan.capacity(plan.diskMegabytes()), memoryCapacity());
  }

  /** The scale is rounded, and an index build needs temporary files. */
  private long limit() {
    return data instanceof StoragePlan.Generated ? 2 * capacity() : capacity();
  }

  /** In memory, the data of all nodes may take half of the engine's. */
  private long memoryCapacity() {
    return plan.offers(Capability.BLOCK_STORAGE)
        ? Long.MAX_VALUE
        : (requireNonNull(engine.client().infoCmd().exec().getMemTotal()) >> 20)
            / 2
            / plan.nodes().size();
  }

  private UnsupportedProject tooLarge() {
    return refusal(
        "the data exceeds the %d MB that a node can hold".formatted(capacity()),
        capacity() == memoryCapacity() ? "set `storage: block`" : "raise `disk`");
  }

  private UnsupportedProject refusal(String reason, String hint) {
    return data instanceof StoragePlan.FromFile file
        ? new UnsupportedProject(file.name().position(), reason, hint)
        : new UnsupportedProject(reason + "; " + hint);
  }
}
