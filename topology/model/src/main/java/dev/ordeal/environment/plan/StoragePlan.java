package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the members keep their data, and what the nodes have at the start.
 *
 * @param data the content of the database {@value #DATABASE}; empty if there is no such database
 * @param hasChecksums whether the data pages have checksums
 */
public record StoragePlan(Medium medium, Optional<Data> data, boolean hasChecksums) {
  public static final String DATABASE = "data";
  public static final StoragePlan USUAL = new StoragePlan(Medium.MEMORY, Optional.empty(), true);

  /** What a disk needs beside the data, at the least: the other databases, and some WAL. */
  public static final int RESERVED_MEGABYTES = 200;

  static final Field<Medium> STORAGE =
      Field.optional(
          "storage",
          Scalars.oneOf("a kind of storage", Medium.class),
          "With `block`, each node and store member has a file system that loses unsynced writes.");
  static final Field<Boolean> CHECKSUMS =
      Field.optional(
          "data-checksums",
          Scalars.SWITCH,
          "Whether data pages have checksums; pg_rewind needs them or wal_log_hints.");
  private static final Field<Long> SIZE =
      Field.optional(
          "size",
          Scalars.SIZE.that(
              size -> size >= 10L << 20 && size <= 1L << 40,
              "invalid size for data",
              "use 10MB to 1TB"),
          "The size of the tables that pgbench generates.");
  private static final Field<Located<String>> FILE =
      Field.optional(
          "file",
          Scalars.TEXT
              .that(path -> path.indexOf(0) < 0, "invalid path", "remove the NUL character")
              .located(),
          "SQL, or an archive of pg_dump; the path is relative to this file.");
  private static final Field<Boolean> CACHE =
      Field.optional(
          "cache", Scalars.SWITCH, "Whether the data of `file` stays in a volume for later runs.");

  static final Field<Data> DATA =
      Field.optional(
          "data",
          Form.of("`data`", SIZE, FILE, CACHE)
              .that(
                  values -> values.has(SIZE) != values.has(FILE),
                  "`data` needs exactly one source",
                  "use either `size` or `file`")
              .that(
                  values -> values.has(FILE) || !values.has(CACHE),
                  "generated data is always cached",
                  "remove `cache`")
              .map(values ->
                  values.has(SIZE)
                      ? new Generated(values.need(SIZE) >> 20)
                      : new FromFile(values.need(FILE), values.get(CACHE, false))),
          "The content of the database `data`.");

  public enum Medium {
    MEMORY,
    BLOCK
  }

  public sealed interface Data {}

  /** The tables of pgbench. */
  public record Generated(long megabytes) implements Data {}

  /** It is not read before the start, so that a run can be judged without it. */
  public record FromFile(Located<String> name, boolean isCached) implements Data {
    public Path path() {
      return Path.of(name.position().file()).resolveSibling(name.value());
    }
  }

  StoragePlan changed(Values file) {
    return new StoragePlan(
        file.get(STORAGE, medium),
        file.get(DATA).or(() -> data),
        file.get(CHECKSUMS, hasChecksums));
  }

  /** The most data that a disk holds, given the overhead of its file system. */
  public static long capacity(int diskMegabytes) {
    return diskMegabytes * 9L / 10 - RESERVED_MEGABYTES;
  }

  void check(int diskMegabytes, Values file, Problems problems) {
    if (data.orElse(null) instanceof Generated(long megabytes)
        && megabytes > capacity(diskMegabytes)) {
      problems.add(
          file.positionOf(file.has(DATA) ? DATA : EnvironmentForm.DISK),
          "%d MB of data do not fit on a disk of %d MB".formatted(megabytes, diskMegabytes),
          "set `disk: %dGB`, which also has room for WAL"
              .formatted(Math.ceilDiv(megabytes * 3 / 2, 1024) + 1));
    }
  }
}
