package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The project {@code adopt/orders} of the test resources, with a few changes. */
final class ProjectVariant {
  private static final Path BASE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/src/test/resources/adopt/orders");

  /** With an empty {@code old}, the file is added. */
  private record Edit(String file, String old, String text) {}

  private final String name;
  private final List<Edit> edits = new ArrayList<>();

  ProjectVariant(String name) {
    this.name = name;
  }

  ProjectVariant compose(String old, String text) {
    return edit("compose.yaml", old, text);
  }

  ProjectVariant patroni(String old, String text) {
    return edit("ha/patroni.yml", old, text);
  }

  ProjectVariant haproxy(String old, String text) {
    return edit("haproxy.cfg", old, text);
  }

  ProjectVariant file(String file, String text) {
    return edit(file, "", text);
  }

  private ProjectVariant edit(String file, String old, String text) {
    edits.add(new Edit(file, old, text));
    return this;
  }

  /** Writes the project into a new folder below {@code parent}, and returns that. */
  Path writeInto(Path parent) throws IOException {
    Path folder = parent.resolve("orders");
    try (var files = Files.walk(BASE)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(BASE.relativize(file)));
      }
    }
    for (Edit edit : edits) {
      Path file = folder.resolve(edit.file());
      if (edit.old().isEmpty()) {
        Files.writeString(file, edit.text());
      } else {
        assertThat(file).content().contains(edit.old());
        Files.writeString(file, Files.readString(file).replace(edit.old(), edit.text()));
      }
    }
    return folder;
  }

  @Override
  public String toString() {
    return name;
  }
}
