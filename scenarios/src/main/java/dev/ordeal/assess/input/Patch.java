package dev.ordeal.assess.input;

import dev.ordeal.assess.input.Setting.Place;
import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The user's configuration files with the advised settings applied, in memory. */
public final class Patch {
  private static final String BOOTSTRAP = "bootstrap.dcs";

  final Subject subject;
  final List<Setting> settings;
  final List<UserFile> files;

  /** Those that are in no file of Patroni or HAProxy. */
  final List<Setting> elsewhere = new ArrayList<>();

  private final Set<Omission> omissions = new LinkedHashSet<>();
  private final List<Edit> edits = new ArrayList<>();

  /**
   * A part of the change that has to be made by hand.
   *
   * @param what a file, a setting, or a setting in a file
   * @param reason a clause that can follow "because"
   */
  public record Omission(String what, String reason) {}

  /**
   * @param command applies the file, in any folder; blank if none was written
   */
  public record Written(boolean isWritten, String command, List<Omission> omissions) {}

  private record Edit(Path file, Setting setting, String path) {}

  /** Of several values for one setting, the last wins. */
  public Patch(Subject subject, List<Setting> settings) {
    this.subject = subject;
    Map<List<?>, Setting> last = new LinkedHashMap<>();
    settings.forEach(
        each -> last.put(List.of(each.place(), each.name(), each.environmentKey()), each));
    // A value can be meant for a key that gets its name only here.
    this.settings =
        last.values().stream()
            .sorted(Comparator.comparing(each -> each.place() != Place.KEY_NAME))
            .toList();
    files = new ArrayList<>(subject.files());
    this.settings.forEach(this::apply);
  }

  private void apply(Setting setting) {
    String key = setting.environmentKey();
    Predicate<UserFile> isEnvironment = file -> file.kind() == Kind.ENVIRONMENT && !key.isEmpty();
    boolean isOverridden = files.stream().anyMatch(isEnvironment.and(has(key)));
    int earlier = omissions.size();
    if (isOverridden || !applyToConfiguration(setting)) {
      elsewhere.add(setting);
      boolean isSet =
          edit(
              isEnvironment,
              setting,
              key,
              file -> YamlEdit.set(file, key, setting.environmentValue()));
      if (!isSet && omissions.size() == earlier) {
        omissions.add(new Omission(setting.name(), "none of the given files decides it"));
      }
    }
  }

  private boolean applyToConfiguration(Setting setting) {
    String name = setting.name();
    return switch (setting.place()) {
      case TOPOLOGY -> false;
      case HAPROXY ->
          edit(
              is(Kind.HAPROXY),
              setting,
              name,
              file ->
                  HaproxyEdit.set(
                      file,
                      setting,
                      restPort(),
                      files.stream().anyMatch(is(Kind.PATRONI).and(has("restapi.certfile")))));
      case LOCAL -> set(is(Kind.PATRONI), setting, name);
      case KEY_NAME ->
          edit(
              is(Kind.PATRONI).or(is(Kind.DYNAMIC)).and(has(name)),
              setting,
              name,
              file -> YamlEdit.rename(file, name, setting.value()));
      case DYNAMIC -> {
        if (name.startsWith("postgresql.")) {
          // A local value takes precedence over the dynamic one.
          set(is(Kind.PATRONI).and(has(name)), setting, name);
        }
        yield files.stream().anyMatch(is(Kind.DYNAMIC))
            ? set(is(Kind.DYNAMIC), setting, name)
            : set(is(Kind.PATRONI).and(has(BOOTSTRAP)), setting, BOOTSTRAP + "." + name);
      }
    };
  }

  private static Predicate<UserFile> is(Kind kind) {
    return file -> file.kind() == kind;
  }

  private static Predicate<UserFile> has(String path) {
    return file -> YamlEdit.entry(file, path).isPresent();
  }

  private String restPort() {
    return UserFile.ofKind(files, Kind.PATRONI).stream()
        .map(file -> file.json("restapi.listen").asString("").replaceFirst(".*:", ""))
        .filter(port -> port.matches("\\d+"))
        .findFirst()
        .orElse("8008");
  }

  private boolean set(Predicate<UserFile> which, Setting setting, String path) {
    return edit(which, setting, path, file -> YamlEdit.set(file, path, setting.value()));
  }

  /** Whether any file has the setting afterwards. */
  private boolean edit(
      Predicate<UserFile> which,
      Setting setting,
      String path,
      Function<UserFile, Optional<UserFile>> change) {
    boolean any = false;
    for (UserFile file : files.stream().filter(which).toList()) {
      Optional<UserFile> changed = change.apply(file);
      String what = path + " in " + ReportedCluster.title(file);
      if (changed.isEmpty()) {
        omissions.add(new Omission(what, reason(file, setting)));
      } else if (!changed.get().equals(file)) {
        files.set(files.indexOf(file), changed.get());
        edits.add(new Edit(file.path(), setting, path));
        if (ReportedCluster.made(file) && file.kind() == Kind.PATRONI) {
          omissions.add(new Omission(what, "that file was not given"));
        }
      }
      any |= changed.isPresent();
    }
    return any;
  }

  private static String reason(UserFile file, Setting setting) {
    if (file.kind() == Kind.HAPROXY) {
      return "no edit of the sections for writes alone puts it into effect";
    }
    return setting.place() == Place.KEY_NAME && has(setting.newPath()).test(file)
        ? "the file already has `%s`".formatted(setting.value())
        : "it is written in a form, such as an anchor, in which an edit would change more";
  }

  private List<Integer> changed() {
    return IntStream.range(0, files.size())
        .filter(i -> !files.get(i).equals(subject.files().get(i)))
        .boxed()
        .toList();
  }

  /**
   * Writes a file for {@code patch} and {@code git apply}, which has no secrets. If there is
   * nothing to write, an earlier file is deleted.
   */
  public Written write(Path file) throws IOException {
    var patch = new PatchFile(omissions());
    for (int i : changed()) {
      if (!ReportedCluster.made(files.get(i))) {
        patch.add(subject.files().get(i), files.get(i));
      }
    }
    return patch.write(file, command());
  }

  /** The settings that could not be edited. {@link #write} can add files to them. */
  public List<Omission> omissions() {
    return List.copyOf(omissions);
  }

  /**
   * The change for people, without secrets; blank if no file changes. A line that names a file is
   * followed by lines that begin with {@code -} or {@code +}. It is not valid input for {@code
   * patch}.
   */
  public String shown() {
    return changed().stream()
        .map(i -> shown(subject.files().get(i), files.get(i)))
        .collect(Collectors.joining());
  }

  private String shown(UserFile before, UserFile after) {
    if (before.kind() == Kind.HAPROXY) {
      return ShownChange.ofHaproxy(before, after);
    }
    List<Edit> own = edits.stream().filter(edit -> edit.file.equals(before.path())).toList();
    return ShownChange.ofYaml(
        before,
        after,
        own.stream()
            .filter(edit -> edit.setting.place() != Place.KEY_NAME)
            .map(Edit::path)
            .toList(),
        own.stream().map(Edit::setting).filter(each -> each.place() == Place.KEY_NAME).toList());
  }

  /** The command for the dynamic settings of a running cluster; blank if there are none. */
  public String command() {
    String options =
        settings.stream()
            .flatMap(setting ->
                switch (setting.place()) {
                  case DYNAMIC -> Stream.of(setting.name() + "=" + Setting.yaml(setting.value()));
                  case KEY_NAME -> renaming(setting);
                  case LOCAL, HAPROXY, TOPOLOGY -> Stream.empty();
                })
            .map(assignment -> " --set " + ShellCommand.quoted(assignment))
            .collect(Collectors.joining());
    return options.isEmpty() ? "" : "patronictl edit-config" + options;
  }

  /** Null removes a key. Nothing if the key is not dynamic, or if its value may be a secret. */
  private Stream<String> renaming(Setting setting) {
    boolean isBootstrap = setting.name().startsWith(BOOTSTRAP + ".");
    int start = isBootstrap ? BOOTSTRAP.length() + 1 : 0;
    boolean isKnown = files.stream().anyMatch(is(Kind.DYNAMIC));
    return subject.files().stream()
        .filter(file -> isKnown ? file.kind() == Kind.DYNAMIC : isBootstrap)
        .filter(has(setting.newPath()).negate())
        .flatMap(file -> YamlEdit.entry(file, setting.name()).stream())
        .flatMap(entry -> ShownChange.harmless(setting.newPath(), entry.value()).stream())
        .limit(1)
        .flatMap(value ->
            Stream.of(
                setting.name().substring(start) + "=null",
                setting.newPath().substring(start) + "=" + Setting.yaml(value)));
  }

  /**
   * The cluster after the change, if its settings are those of its files; empty, with the problems
   * noted, if that is invalid.
   *
   * @param scratch a private folder, which receives copies of the files with their passwords
   */
  public Optional<Subject> applied(Path scratch, Problems problems) throws IOException {
    return PatchedCopy.subject(this, scratch, problems);
  }
}
