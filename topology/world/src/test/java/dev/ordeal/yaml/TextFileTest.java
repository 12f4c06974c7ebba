package dev.ordeal.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
  private static final String TEXT = "a: 1\nb: Prüfung\n";

  private final Problems problems = new Problems();

  private String problem(byte[] bytes) throws IOException {
    assertThat(TextFile.text("f", bytes, problems)).isEmpty();
    assertThat(problems.inOrder()).hasSize(1);
    return problems.inOrder().getFirst().toString();
  }

  @Test
  void a_byte_order_mark_gives_the_encoding() throws IOException {
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE)) {
      assertThat(TextFile.text("f", ("\uFEFF" + TEXT).getBytes(charset), problems)).contains(TEXT);
    }
    assertThat(TextFile.text("f", TEXT.getBytes(UTF_8), problems)).contains(TEXT);
  }

  @Test
  void another_encoding_is_refused() throws IOException {
    assertThat(problem(TEXT.getBytes(ISO_8859_1)))
        .isEqualTo("f:1:1: the file is not valid UTF-8; save the file as UTF-8");
  }

  @Test
  void a_file_that_is_cut_within_a_letter_is_refused() throws IOException {
    byte[] whole = ("\uFEFF" + TEXT).getBytes(UTF_16LE);
    assertThat(problem(java.util.Arrays.copyOf(whole, whole.length - 1)))
        .startsWith("f:1:1: the file is not valid UTF-16LE");
  }

  @Test
  void a_huge_file_is_refused(@TempDir Path folder) throws IOException {
    Path dump = folder.resolve("dump.yml");
    try (var sparse = new RandomAccessFile(dump.toFile(), "rw")) {
      sparse.setLength(40L << 20);
    }
    assertThat(TextFile.read(dump, problems).isPresent()).isFalse();
    assertThat(problems.inOrder()).singleElement().asString().contains("dump.yml", "too large");
  }

  @Test
  void a_folder_or_missing_file_is_reported(@TempDir Path folder) throws IOException {
    assertThat(TextFile.read(folder, problems)).isEmpty();
    assertThat(TextFile.read(folder.resolve("none"), problems)).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactly("could not read the file: it is a folder", "there is no such file");
    Path file = Files.writeString(folder.resolve("a.yaml"), TEXT);
    assertThat(TextFile.read(file, problems)).contains(TEXT);
  }
}
