package dev.ordeal.assess.input;

import dev.ordeal.assess.input.Patch.Omission;
import dev.ordeal.assess.input.SecretLines.Content;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.world.AtomicFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Writes changes as a unified diff of the files' bytes, which are held as one character each. */
final class PatchFile {
  private static final Charset BYTES = StandardCharsets.ISO_8859_1;
  private static final String HEADER =
      """
      # This patch quotes no secret of your files. Apply it with:
      #   %s
      # or with `git apply -p0 --unidiff-zero` in the same folder.
      # A running cluster ignores `bootstrap.dcs`%s

      """;

  private final Map<Path, List<String>> changes = new LinkedHashMap<>();
  private final List<Omission> omissions;

  PatchFile(List<Omission> omissions) {
    this.omissions = new ArrayList<>(omissions);
  }

  void add(UserFile before, UserFile after) throws IOException {
    String name = before.path().toString();
    if (!Files.isRegularFile(before.path()) || !Files.isReadable(before.path())) {
      omissions.add(new Omission(name, "it is not a regular file that can be read again"));
      return;
    }
    byte[] bytes = Files.readAllBytes(before.path());
    Charset encoding;
    try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
      reader.read(new char[0]);
      encoding = reader.getEncoding();
    }
    String stored = new String(bytes, BYTES);
    String mark = stored.startsWith(bytes("\uFEFF", encoding)) ? bytes("\uFEFF", encoding) : "";
    if (!stored.equals(mark + bytes(before.text(), encoding))) {
      omissions.add(new Omission(name, "it has changed since it was read"));
      return;
    }
    Optional<List<String>> hunks =
        Hunks.between(
            lines(stored), contents(before, encoding), lines(mark + bytes(after.text(), encoding)));
    if (hunks.isPresent()) {
      // Neither tool follows a symbolic link.
      changes.put(before.path().toRealPath(), hunks.get());
    } else {
      omissions.add(new Omission(name, "it would have to quote a line that may have a secret"));
    }
  }

  /**
   * One for each line of the bytes. Those end at each byte 10, which a character of UTF-16 can have
   * too, and not at a carriage return.
   */
  private static List<Content> contents(UserFile file, Charset encoding) {
    var secrets = new SecretLines(file);
    List<Content> contents = new ArrayList<>(List.of(Content.HARMLESS));
    String[] parts = file.text().splitWithDelimiters("\r\n|\r|\n", 0);
    for (int i = 0; i < parts.length; i += 2) {
      Content own = secrets.of(i / 2 + 1);
      contents.add(Collections.max(List.of(contents.removeLast(), own)));
      bytes(parts[i], encoding)
          .chars()
          .filter(each -> each == '\n')
          .forEach(_ -> contents.add(own));
      if (i + 1 < parts.length && parts[i + 1].endsWith("\n")) {
        contents.add(Content.HARMLESS);
      }
    }
    return contents;
  }

  private static String bytes(String text, Charset encoding) {
    return new String(text.getBytes(encoding), BYTES);
  }

  private static List<String> lines(String text) {
    List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
    String rest = lines.removeLast();
    if (!rest.isEmpty()) {
      lines.add(rest + "\n\\ No newline at end of file");
    }
    return lines;
  }

  /**
   * @param dynamicCommand blank if no dynamic setting changes
   */
  Patch.Written write(Path file, String dynamicCommand) throws IOException {
    if (changes.isEmpty()) {
      Files.deleteIfExists(file);
      return new Patch.Written(false, "", List.copyOf(omissions));
    }
    Path folder = folder();
    String command =
        "patch -p0 -N -F0 -r - --no-backup-if-mismatch -d %s -i %s"
            .formatted(
                ShellCommand.quoted(folder.toString()),
                ShellCommand.quoted(file.toAbsolutePath().normalize().toString()));
    String header =
        HEADER.formatted(
            command.replace("\n", "\n#"),
            dynamicCommand.isEmpty() ? "." : "; for it, run:\n#   " + dynamicCommand);
    var text = new StringBuilder(bytes(header, StandardCharsets.UTF_8));
    changes.forEach((path, hunks) -> {
      text.append("--- %1$s\n+++ %1$s\n".formatted(quoted(folder.relativize(path).toString())));
      hunks.forEach(line -> text.append(line).append('\n'));
    });
    AtomicFile.write(file, text.toString().getBytes(BYTES));
    return new Patch.Written(true, command, List.copyOf(omissions));
  }

  /** The innermost one that has all files. */
  private Path folder() {
    return Stream.iterate(changes.keySet().iterator().next(), path -> path.resolveSibling(""))
        .skip(1)
        .filter(folder -> changes.keySet().stream().allMatch(path -> path.startsWith(folder)))
        .findFirst()
        .orElseThrow();
  }

  /** As a string of C, if necessary. */
  private static String quoted(String name) {
    return name.matches("[\\w./-]+")
        ? name
        : bytes(name, StandardCharsets.UTF_8)
            .chars()
            .mapToObj(each ->
                each < ' ' || each > '~' || each == '"' || each == '\\'
                    ? "\\%03o".formatted(each)
                    : Character.toString(each))
            .collect(Collectors.joining("", "\"", "\""));
  }
}
