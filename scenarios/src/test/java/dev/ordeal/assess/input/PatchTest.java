package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a:/  b: 1 # why/      | a:/  b: 2 # why/
          a:/    c: 1/          | a:/    b: 2/    c: 1/
          c: 1/                 | c: 1/a:/  b: 2/
          a: {c: 1, b: "x y"}/  | a: {c: 1, b: 2}/
          a: { c: 1 }/          | a: { b: 2, c: 1 }/
          a:/c: 1/              | a: { b: 2 }/c: 1/
          c: &x { b: 1 }/a: *x/ |
          a:/  # why/  c: 1/    | a:/  b: 2/  # why/  c: 1/
          a:/  b: x y # why/    | a:/  b: 2 # why/
          a:/  b: # why/        | a:/  b: 2 # why/
          a:/  b: 1/  b: 3      | a:/  b: 1/  b: 2
          c: 1/.../             | a:/  b: 2/c: 1/.../
          """)
  void yaml_keeps_its_layout_and_all_other_values(String before, String after) {
    for (String end : List.of("\n", "\r\n")) {
      var file = new UserFile(folder, before.replace("/", end), UserFile.Kind.DYNAMIC);
      assertThat(YamlEdit.set(file, "a.b", "2").map(changed -> changed.text().replace(end, "/")))
          .isEqualTo(Optional.ofNullable(after));
    }
  }

  @Test
  void a_misspelt_key_keeps_its_value_also_in_a_running_cluster() throws IOException {
    PlantedWeakness.write(folder, "loop_wait", "loop_wiat", "ttl: 20", "ttl: 20\n    tll: 9");
    var patch =
        new Patch(
            subject("patroni.yml"),
            List.of(
                Setting.dynamic("postgresql.parameters.auto_explain.log_format", "a 'b'"),
                Setting.rename("bootstrap.dcs.loop_wiat", "loop_wait"),
                Setting.rename("bootstrap.dcs.tll", "ttl")));
    assertThat(patch.files.getFirst().text())
        .contains("    loop_wait: 2 # seconds\n", "{ auto_explain.log_format: \"a 'b'\", sync");
    assertThat(patch.omissions())
        .extracting(Patch.Omission::reason)
        .containsExactly("the file already has `ttl`");
    assertThat(patch.command())
        .isEqualTo(
            "patronictl edit-config --set loop_wiat=null --set loop_wait=2 --set"
                + " 'postgresql.parameters.auto_explain.log_format=\"a '\\''b'\\''\"'");
  }

  @Test
  void the_diff_gives_the_files_that_were_tried() throws Exception {
    PlantedWeakness.PORT_CHECKS.writeInto(folder);
    var patch =
        new Patch(
            subject("patroni.yml", "haproxy.cfg"),
            List.of(
                Setting.AGENT_CHECK,
                Setting.dynamic("loop_wait", 1),
                Setting.dynamic("check_timeline", true)));
    patch.write(folder.resolve("diff"));
    assertThat(
            new ProcessBuilder("git", "apply", "-p0", "diff")
                .directory(folder.toFile())
                .start()
                .waitFor())
        .isZero();
    assertThat(subject("patroni.yml", "haproxy.cfg").files()).isEqualTo(patch.files);
    assertThat(patch.command())
        .isEqualTo("patronictl edit-config --set loop_wait=1 --set check_timeline=true");
  }

  @Test
  void the_files_tell_the_store_the_pooler_and_the_version() throws IOException {
    PlantedWeakness.write(
        folder, "etcd3:", "zookeeper:", ":5432 check", ":6432 check", "/17/", "/16/");
    EnvironmentPlan plan = subject("haproxy.cfg", "patroni.yml").plan();
    assertThat(plan.store().kind()).isEqualTo(StoreKind.ZOOKEEPER);
    assertThat(plan.pooler()).isPresent();
    assertThat(plan.images().versions().postgresql()).hasValue(16);
  }

  @Test
  void the_dynamic_configuration_replaces_that_of_the_bootstrap() throws IOException {
    PlantedWeakness.write(folder, "  authentication:", "  use_pg_rewind: true\n  authentication:");
    Files.writeString(folder.resolve("shown"), "ttl: 45\n");
    Subject subject = subject("patroni.yml", "shown");
    assertThat(new ClusterSettings(subject).dynamic("ttl")).hasValue("45");
    assertThat(new ClusterSettings(subject).isOn("failsafe_mode")).isFalse();
    assertThat(new ClusterSettings(subject).isOn("postgresql.use_pg_rewind")).isTrue();
    assertThat(folder.resolve("merged-patroni.yml")).content().doesNotContain("made-up");
  }

  private Subject subject(String... names) throws IOException {
    var problems = new Problems();
    List<UserFile> files =
        Stream.of(names)
            .map(name -> UserFile.read(folder.resolve(name), problems).orElseThrow())
            .toList();
    return Subject.ofConfiguration(files, ClusterFacts.UNKNOWN, folder, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  @Test
  void only_limits_that_are_too_low_are_raised() throws IOException {
    PlantedWeakness.write(
        folder,
        "defaults\n",
        "global\n maxconn 100 # few\ndefaults\n maxconn 5000\n",
        "rise 1",
        "rise 1 maxconn 50");
    Subject subject = subject("patroni.yml", "haproxy.cfg");
    assertThat(subject.connectionLimit()).hasValue(100);
    assertThat(new Patch(subject, List.of(Setting.CONNECTION_LIMIT)).shown())
        .endsWith("global:\n- maxconn 100\n+ maxconn 2000\n");
  }
}
