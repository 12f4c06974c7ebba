package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.compose.MountContent;
import java.io.BufferedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputArchiveTest {
  @TempDir private Path folder;

  @Test
  void tar_extracts_files_links_and_modes_as_they_were() throws Exception {
    Path source = Files.createDirectory(folder.resolve("source"));
    String name = "long-".repeat(30);
    String text = "text\n".repeat(20_000);
    var mode = PosixFilePermissions.fromString("rwxr-----");
    Files.setPosixFilePermissions(Files.writeString(source.resolve(name), text), mode);
    Files.createSymbolicLink(source.resolve("link"), Path.of("../elsewhere"));

    try (var file = Files.newOutputStream(folder.resolve("all.tar"))) {
      var archive = new InputArchive(new BufferedOutputStream(file));
      archive.add("inputs/folder", MountContent.whole(source, 1, List.of()));
      archive.add("inputs/file", MountContent.whole(source.resolve(name), 1, List.of()));
      archive.finish();
    }

    var tar = new ProcessBuilder("tar", "-xpf", "all.tar").directory(folder.toFile());
    assertThat(tar.start().waitFor()).isZero();
    assertThat(folder.resolve("inputs/file")).hasContent(text);
    assertThat(Files.getPosixFilePermissions(folder.resolve("inputs/folder/" + name)))
        .isEqualTo(mode);
    assertThat(Files.readSymbolicLink(folder.resolve("inputs/folder/link")))
        .hasToString("../elsewhere");
  }
}
