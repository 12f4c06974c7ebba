package dev.ordeal.environment.compose;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the files that decide what a compose project is, except images and secrets. */
public final class ComposeFiles {
  /** The keys of a compose file under which other files of the same kind are named. */
  private static final Set<String> NAMING = Set.of("env_file", "include", "extends");

  /** A mounted folder may hold anything; configuration is a few small files. */
  private static final int MOST_FILES = 200;

  private static final String CONFIGURATION =
      ".*\\.(ya?ml|cfg|conf|ini|toml|hcl|sh|sql|template|tmpl|tpl|j2)";

  private static final int DEPTH = 5;
  private static final long LARGEST_BYTES = 1_000_000;

  private final Path folder;
  private final Path around;
  private final SortedSet<Path> files = new TreeSet<>();

  private ComposeFiles(Path folder) {
    this.folder = folder;
    Path parent = folder.getParent();
    around = parent == null || parent.getParent() == null ? folder : parent;
  }

  /**
   * The Compose and env files, those that they name, the inputs of builds, and what services mount
   * from the project's folder or beside that. The machine's own files, such as its time zone, are
   * omitted.
   *
   * @param model the model that Compose resolved from the file
   */
  public static SortedSet<Path> of(ComposeProject project, JsonNode model) {
    var found = new ComposeFiles(project.folder());
    project.files().forEach(file -> found.addComposeFile(file, found.folder));
    if (project.variables().isEmpty()) {
      found.add(found.folder.resolve(".env"));
    }
    project.variables().forEach(found::addAnywhere);
    model.path("services").valueStream().forEach(found::addMounted);
    model.path("configs").valueStream().forEach(each -> found.addText(each.path("file")));
    List<Path> secrets =
        model
            .path("secrets")
            .valueStream()
            .map(each -> Path.of(ComposeProject.Model.plain(each.path("file").asString(""))))
            .toList();
    for (JsonNode service : model.path("services")) {
      if (service.has("build")) {
        new BuildInputs(service.path("build"), found.folder)
            .files(MOST_FILES).stream()
                .filter(file -> !secrets.contains(file.normalize()))
                .forEach(found::addAnywhere);
      }
    }
    return found.files;
  }

  /**
   * @param base the folder at which the paths in it start
   */
  private void addComposeFile(Path file, Path base) {
    if (addAnywhere(file)) {
      TextFile.read(file, new Problems())
          .flatMap(text -> LocatedYaml.read(file.toString(), text, new Problems()))
          .ifPresent(root -> addNamed(root, base, ""));
    }
  }

  /**
   * @param naming the nearest key of {@link #NAMING} above {@code node}; empty if there is none
   */
  private void addNamed(LocatedNode node, Path base, String naming) {
    switch (node) {
      case LocatedNode.Scalar _ when naming.isEmpty() -> {}
      case LocatedNode.Scalar text -> {
        Path file = base.resolve(text.text()).normalize();
        if (naming.equals("env_file")) {
          add(file);
        } else if (file.startsWith(around)) {
          addComposeFile(file, file.resolveSibling(""));
        }
      }
      case LocatedNode.Sequence list -> list.items().forEach(item -> addNamed(item, base, naming));
      case LocatedNode.Mapping mapping -> {
        for (LocatedNode.Entry entry : mapping.entries()) {
          String key = entry.key().text();
          addNamed(entry.value(), base, NAMING.contains(key) ? key : naming);
        }
      }
    }
  }

  private void addMounted(JsonNode service) {
    for (JsonNode mount : service.path("volumes")) {
      if (mount.path("type").asString("").equals("bind")) {
        Path source = Path.of(ComposeProject.Model.plain(mount.path("source").asString("")));
        if (!Files.isDirectory(source)) {
          add(source);
        } else if (mount.path("read_only").asBoolean(false)) {
          addFolder(source);
        } else {
          addWritableFolder(source);
        }
      }
    }
  }

  private void addFolder(Path source) {
    if (source.startsWith(around)) {
      try (Stream<Path> inside = Files.walk(source, DEPTH)) {
        inside.filter(Files::isRegularFile).limit(MOST_FILES).forEach(this::add);
      } catch (IOException | UncheckedIOException unreadable) {
        // An unreadable folder contributes no files.
      }
    }
  }

  /** Only configuration and scripts: logs, keys and results may be there too. */
  private void addWritableFolder(Path source) {
    if (source.startsWith(around)) {
      var content = MountContent.withoutData(source, MountContent.LISTED_MEGABYTES);
      content.entries().stream()
          .filter(file -> Files.isRegularFile(file) && file.toString().matches(CONFIGURATION))
          .limit(MOST_FILES)
          .forEach(file -> add(source.resolve(content.root().relativize(file))));
    }
  }

  private void addText(JsonNode path) {
    if (path.isString()) {
      add(folder.resolve(ComposeProject.Model.plain(path.asString())));
    }
  }

  private void add(Path path) {
    if (path.toAbsolutePath().normalize().startsWith(around)) {
      addAnywhere(path);
    }
  }

  /** Whether it is a new one. */
  private boolean addAnywhere(Path path) {
    Path file = path.toAbsolutePath().normalize();
    try {
      return Files.isRegularFile(file)
          && Files.isReadable(file)
          && Files.size(file) <= LARGEST_BYTES
          && files.add(file);
    } catch (IOException gone) {
      return false;
    }
  }
}
