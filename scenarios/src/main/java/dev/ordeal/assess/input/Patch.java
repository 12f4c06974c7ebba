package dev.ordeal.assess.input;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.Chunk;
import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.evidence.SecretMask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The user's configuration files with the advised settings applied, in memory and as a diff. */
public final class Patch {
  private static final Pattern SECRET =
      Pattern.compile("(?i)((?:password|token)[\"']?\\s*[:=]\\s*)('[^']*'|\"[^\"]*\"|[^\\s,}]+)");

  final Subject subject;
  final List<Setting> settings;
  final List<UserFile> files;

  /** Those that are in no file of Patroni or HAProxy. */
  final List<Setting> elsewhere = new ArrayList<>();

  public Patch(Subject subject, List<Setting> settings) {
    this.subject = subject;
    this.settings = settings;
    files = new ArrayList<>(subject.files());
    settings.forEach(this::apply);
  }

  private void apply(Setting setting) {
    boolean isOverridden =
        UserFile.ofKind(files, Kind.ENVIRONMENT).stream()
            .anyMatch(file -> file.at(setting.environmentKey()).isPresent());
    if (isOverridden || !applyToConfiguration(setting)) {
      elsewhere.add(setting);
      edit(
          Kind.ENVIRONMENT,
          file -> YamlEdit.set(file, setting.environmentKey(), setting.environmentValue()));
    }
  }

  private boolean applyToConfiguration(Setting setting) {
    String name = setting.name();
    return switch (setting.place()) {
      case TOPOLOGY -> false;
      case HAPROXY ->
          edit(
              Kind.HAPROXY,
              file ->
                  HaproxyEdit.set(
                      file,
                      setting,
                      restPort(),
                      UserFile.ofKind(files, Kind.PATRONI).stream()
                          .anyMatch(node -> node.at("restapi.certfile").isPresent())));
      case DYNAMIC -> {
        // A local value takes precedence over the dynamic one.
        edit(
            Kind.PATRONI,
            file -> file.at(name).flatMap(_ -> YamlEdit.set(file, name, setting.value())));
        yield UserFile.ofKind(files, Kind.DYNAMIC).isEmpty()
            ? edit(
                Kind.PATRONI,
                file ->
                    file.at("bootstrap.dcs")
                        .flatMap(_ -> YamlEdit.set(file, "bootstrap.dcs." + name, setting.value())))
            : edit(Kind.DYNAMIC, file -> YamlEdit.set(file, name, setting.value()));
      }
    };
  }

  private String restPort() {
    return UserFile.ofKind(files, Kind.PATRONI).stream()
        .map(file -> file.json("restapi.listen").asString("").replaceFirst(".*:", ""))
        .filter(port -> port.matches("\\d+"))
        .findFirst()
        .orElse("8008");
  }

  private boolean edit(Kind kind, Function<UserFile, Optional<UserFile>> change) {
    boolean any = false;
    for (UserFile file : UserFile.ofKind(files, kind)) {
      Optional<UserFile> changed = change.apply(file);
      changed.ifPresent(result -> files.set(files.indexOf(file), result));
      any |= changed.isPresent();
    }
    return any;
  }

  /** The innermost one that has all files. */
  public Path folder() {
    List<Path> paths =
        files.stream().map(file -> file.path().toAbsolutePath().normalize()).toList();
    return Stream.iterate(paths.getFirst().resolveSibling(""), folder -> folder.resolveSibling(""))
        .filter(folder -> paths.stream().allMatch(path -> path.startsWith(folder)))
        .findFirst()
        .orElseThrow();
  }

  /**
   * For {@code patch -p0} in {@link #folder}. It has no lines of context, which could contain
   * passwords.
   */
  public String diff() {
    return diffFrom(subject.files());
  }

  /** The same for files to which {@code earlier} was applied. */
  public String diffAfter(Patch earlier) {
    return diffFrom(earlier.files);
  }

  private String diffFrom(List<UserFile> originals) {
    var text = new StringBuilder();
    for (int i = 0; i < files.size(); i++) {
      List<String> before = List.of(originals.get(i).text().split("\n", -1));
      Path path = files.get(i).path().toAbsolutePath().normalize();
      String name = folder().relativize(path).toString();
      var deltas = DiffUtils.diff(before, List.of(files.get(i).text().split("\n", -1))).getDeltas();
      if (!deltas.isEmpty()) {
        text.append("--- %1$s\n+++ %1$s\n".formatted(name));
      }
      for (var delta : deltas) {
        text.append(
            "@@ -%s +%s @@\n".formatted(range(delta.getSource()), range(delta.getTarget())));
        delta.getSource().getLines().forEach(line -> text.append('-').append(line).append('\n'));
        delta.getTarget().getLines().forEach(line -> text.append('+').append(line).append('\n'));
      }
    }
    return SECRET.matcher(text).replaceAll("$1" + SecretMask.HIDDEN);
  }

  /** An empty range is named by the line before it. */
  private static String range(Chunk<String> lines) {
    return lines.getPosition() + Math.min(1, lines.size()) + "," + lines.size();
  }

  /** The command for the dynamic settings of a running cluster; blank if there are none. */
  public String command() {
    String options =
        settings.stream()
            .filter(setting -> setting.place() == Setting.Place.DYNAMIC)
            .map(setting -> " --set " + setting.name() + "=" + setting.value())
            .collect(Collectors.joining());
    return options.isEmpty() ? "" : "patronictl edit-config" + options;
  }
}
