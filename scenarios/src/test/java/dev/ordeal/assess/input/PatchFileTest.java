package dev.ordeal.assess.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The patch, as the real tools apply it. */
class PatchFileTest {
  private static final String GIT = "git apply -p0 --unidiff-zero ../advice.patch";
  private static final String PLAIN = "patch -p0 <../advice.patch";
  private static final String DYNAMIC = "ttl: 30 # ± 5 seconds\nloop_wait: 10\nretry_timeout: 5\n";
  private static final String ADVISED =
      "ttl: 20 # ± 5 seconds\nloop_wait: 10\nretry_timeout: 5\nfailsafe_mode: true\n";
  private static final List<Setting> ADVICE =
      List.of(Setting.dynamic("ttl", 20), Setting.dynamic("failsafe_mode", true));

  @TempDir private Path root;
  private Path folder;

  @SuppressWarnings("ImmutableEnumChecker")
  enum Form {
    USUAL(text -> text.getBytes(UTF_8)),
    MARKED(text -> ("\uFEFF" + text).getBytes(UTF_8)),
    LITTLE_ENDIAN(text -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE)),
    BIG_ENDIAN(text -> ("\uFEFF" + text).getBytes(UTF_16BE)),
    WINDOWS(text -> text.replace("\n", "\r\n").getBytes(UTF_8)),
    MIXED(text -> text.replace("10\n", "10\r\n").getBytes(UTF_8)),
    UNENDED(text -> text.strip().getBytes(UTF_8));

    final Function<String, byte[]> bytes;

    Form(Function<String, byte[]> bytes) {
      this.bytes = bytes;
    }
  }

  @BeforeEach
  void useSubfolderOfRepository() throws Exception {
    folder = Files.createDirectory(root.resolve("our cluster's"));
    assertThat(run("git init -q ..")).isZero();
  }

  private int run(String command) throws Exception {
    Process process =
        new ProcessBuilder("setsid", "-w", "bash", "-c", command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("output").toFile())
            .start();
    process.getOutputStream().close();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return process.exitValue();
  }

  private Patch.Written write(List<Setting> advice, String... names) throws IOException {
    return new Patch(Subjects.of(folder, names), advice).write(root.resolve("advice.patch"));
  }

  private void assertAppliesOnce(String name, Form form) throws Exception {
    Path file = Files.write(folder.resolve(name), form.bytes.apply(DYNAMIC));
    for (String command :
        List.of(write(ADVICE, name).command(), PLAIN, GIT, GIT.replace(" --unidiff-zero", ""))) {
      Files.write(file, form.bytes.apply(DYNAMIC));
      assertThat(run(command)).as(command).isZero();
      assertThat(file).as(command).hasBinaryContent(form.bytes.apply(ADVISED));
      assertThat(run(command)).as(command).isNotZero();
      assertThat(file).as(command).hasBinaryContent(form.bytes.apply(ADVISED));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_file_keeps_its_form_and_is_changed_only_once(Form form) throws Exception {
    assertAppliesOnce("shown.yml", form);
  }

  @ParameterizedTest
  @ValueSource(strings = {"patroni prod.yml", "Prüfung \"1\".yml", "a\\b\tc.yml"})
  void any_name_is_found(String name) throws Exception {
    assertAppliesOnce(name, Form.USUAL);
  }

  @Test
  void a_link_stays_a_link() throws Exception {
    Path target = Files.writeString(folder.resolve("real.yml"), DYNAMIC);
    Path link = Files.createSymbolicLink(folder.resolve("link.yml"), target);
    assertThat(run(write(ADVICE, "link.yml").command())).isZero();
    assertThat(link).isSymbolicLink().hasContent(ADVISED);
  }

  @Test
  void a_change_does_not_move_to_a_similar_place_of_an_edited_file() throws Exception {
    String servers =
        "\n\n\n  server a a:5432 check port 8008\n  server b b:5432 check port 8008\n\n\n\n";
    String text =
        "listen primary\n  bind :5000\n  option httpchk /primary\n%1$slisten replicas\n  bind :5001\n  option httpchk /replica\n%1$s"
            .formatted(servers);
    Files.writeString(folder.resolve("shown.yml"), DYNAMIC);
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), text);
    String own = write(List.of(Setting.server("rise", 1)), "shown.yml", "haproxy.cfg").command();
    String edited = text.replaceFirst("a:5432", "c:5432");
    Files.writeString(file, edited);
    for (String command : List.of(own, GIT, PLAIN)) {
      assertThat(folder).isDirectoryNotContaining("glob:**.{rej,orig}");
      assertThat(run(command)).as(command).isNotZero();
      assertThat(file).hasContent(edited);
    }
  }

  /** Each has a line with {@code made-up} next to a change. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ttl: 30\nvault: made-up\n",
        "vault: made-up\nttl: 30\nother: made-up",
        "loop_wait: 5\n# made-up\nttl: 30 # in seconds\n# made-up\n",
        "vault: |\n  made-up\n\n  made-up: 1\nttl: 30\nretry_timeout: 5\n",
        "vault: { a: \"x\n  made-up\", b: 1 }\nttl: 30\n",
        "vault: made-up\nvault: 1\nttl: 30\n",
        "other: &a 7654321\nttl: 30\npassword: *a\n",
        "title: 上 made-up 上\nttl: 30\nvault: made-up\n",
        "loop_wait: 5\rvault: made-up\nttl: 30\n"
      })
  void a_secret_next_to_a_change_is_not_quoted(String text) throws Exception {
    for (Form form : List.of(Form.USUAL, Form.WINDOWS, Form.BIG_ENDIAN)) {
      Path file = Files.write(folder.resolve("shown.yml"), form.bytes.apply(text));
      Patch.Written written = write(ADVICE, "shown.yml");
      assertThat(written.omissions()).isEmpty();
      assertThat(Files.readString(root.resolve("advice.patch"), ISO_8859_1).replace("\0", ""))
          .doesNotContain("made-up", "7654321");
      for (String command : List.of(written.command(), PLAIN, GIT)) {
        Files.write(file, form.bytes.apply(text));
        assertThat(run(command)).as(command).isZero();
        UserFile after = Subjects.files(folder, "shown.yml").getFirst();
        assertThat(after.json("ttl").asInt()).isEqualTo(20);
        assertThat(after.json("failsafe_mode").asBoolean()).isTrue();
        assertThat(run(command)).as(command).isNotZero();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ ttl: 30, vault: made-up }\n",
        "ttl: 30 # made-up-1\n",
        "ttl: 30 # correcthorse\n",
        "ttl: 30 # seconds, admin opensesame\n",
        "ttl: 30 # the password is hunter\n",
        "ttl: 30 # hunter\npassword: hunter\n"
      })
  void a_file_is_left_out_if_a_secret_is_on_a_line_that_changes(String text) throws Exception {
    Path file = Files.writeString(folder.resolve("shown.yml"), text);
    assertThat(write(ADVICE, "shown.yml").omissions())
        .containsExactly(
            new Patch.Omission(
                file.toString(), "it would have to quote a line that may have a secret"));
    assertThat(root.resolve("advice.patch")).doesNotExist();
  }

  @Test
  void a_change_between_secrets_stays_in_its_section() throws Exception {
    String section =
        "listen %1$s\n"
            + "  option httpchk /%1$s\n"
            + "  default-server rise 2\n"
            + "  # made-up\n"
            + "  server a a:5432 check port 8008\n";
    String text = section.formatted("replica") + section.formatted("primary");
    Files.writeString(folder.resolve("shown.yml"), DYNAMIC);
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), text);
    String own = write(List.of(Setting.server("rise", 1)), "shown.yml", "haproxy.cfg").command();
    for (String command : List.of(own, GIT, PLAIN)) {
      Files.writeString(file, "\n".repeat(5) + text);
      assertThat(run(command)).as(command).isZero();
      assertThat(run(command)).as(command).isNotZero();
      assertThat(file).content().containsSubsequence("replica", "rise 2", "primary", "rise 1");
    }
  }

  @Test
  void a_file_that_has_changed_meanwhile_is_withheld() throws Exception {
    PlantedWeakness.write(folder);
    var patch =
        new Patch(
            Subjects.of(folder, "patroni.yml", "haproxy.cfg"),
            List.of(Setting.dynamic("ttl", 25), Setting.server("rise", 2)));
    Files.writeString(folder.resolve("patroni.yml"), "scope: other\n");
    Patch.Written written = patch.write(root.resolve("advice.patch"));
    assertThat(written.omissions())
        .containsExactly(
            new Patch.Omission(folder + "/patroni.yml", "it has changed since it was read"));
    assertThat(run(written.command())).isZero();
    assertThat(folder.resolve("haproxy.cfg")).content().contains("rise 2");
  }

  @Test
  void it_says_what_a_running_cluster_needs() throws Exception {
    PlantedWeakness.write(folder);
    Path file = Files.writeString(root.resolve("advice.patch"), "earlier");
    write(List.of(Setting.dynamic("ttl", 25)), "patroni.yml");
    assertThat(file)
        .content()
        .contains("ignores `bootstrap.dcs`", "patronictl edit-config --set ttl=25");
    assertThat(write(List.of(), "patroni.yml").isWritten()).isFalse();
    assertThat(file).doesNotExist();
  }

  @Test
  void the_tools_refuse_the_form_for_people() throws Exception {
    Path file = Files.writeString(folder.resolve("shown.yml"), DYNAMIC);
    Files.writeString(
        root.resolve("advice.patch"), new Patch(Subjects.of(folder, "shown.yml"), ADVICE).shown());
    for (String command : List.of(PLAIN, GIT)) {
      assertThat(run(command)).isNotZero();
      assertThat(file).hasContent(DYNAMIC);
    }
  }
}
