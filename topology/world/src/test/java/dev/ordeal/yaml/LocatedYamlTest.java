package dev.ordeal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LocatedYamlTest {
  private static String json(String text) {
    var problems = new Problems();
    var node = LocatedYaml.read("f", text, problems);
    assertThat(problems.inOrder()).isEmpty();
    return JsonWriter.of(node.orElseThrow());
  }

  private static List<String> problemsOf(String text) {
    var problems = new Problems();
    LocatedYaml.read("f", text, problems);
    return problems.inOrder().stream().map(Problem::toString).toList();
  }

  @Test
  void thousands_of_brackets_are_refused_at_the_deepest_level() {
    for (int depth : List.of(1_500, 400_000)) {
      assertThat(problemsOf("a:\n  " + "[".repeat(depth)))
          .containsExactly(
              "f:2:52: lists and mappings are nested too deeply; use at most 50 levels");
    }
    assertThat(problemsOf("{a: ".repeat(1_500))).hasSize(1);
    String steps =
        IntStream.range(0, 1_000).mapToObj(i -> " ".repeat(i) + "a:\n").reduce("", String::concat);
    assertThat(problemsOf(steps))
        .containsExactly(
            "f:51:51: lists and mappings are nested too deeply; use at most 50 levels");
  }

  @Test
  void an_alias_stands_for_its_value_at_its_own_place() {
    assertThat(json("a: &x {b: [1, c]}\nd: *x"))
        .isEqualTo("{\"a\": {\"b\": [1, \"c\"]}, \"d\": {\"b\": [1, \"c\"]}}");
    var root =
        (LocatedNode.Mapping)
            LocatedYaml.read("f", "a: &x [b]\nd: *x", new Problems()).orElseThrow();
    var copy = (LocatedNode.Sequence) root.entry("d").orElseThrow().value();
    assertThat(copy.items().getFirst().position()).isEqualTo(new Position("f", 2, 4));
  }

  @Test
  void keys_of_the_mapping_override_merged_keys() {
    assertThat(json("a: &x {b: 1, c: 2}\nd: {c: 3, <<: *x}"))
        .isEqualTo("{\"a\": {\"b\": 1, \"c\": 2}, \"d\": {\"b\": 1, \"c\": 3}}");
    assertThat(json("a: &x {b: 1}\ne: &y {b: 2, c: 3}\nd: {<<: [*x, *y]}"))
        .endsWith("\"d\": {\"b\": 1, \"c\": 3}}");
    assertThat(json("{\"<<\": 1}")).isEqualTo("{\"<<\": 1}");
    assertThat(problemsOf("a: {<<: 5}"))
        .containsExactly(
            "f:1:9: `<<` takes a mapping, not the value `5`; use an alias of a mapping, such as"
                + " *defaults");
  }

  @Test
  void an_alias_without_its_anchor_is_refused_and_so_is_one_within_it() {
    assertThat(problemsOf("a: *x"))
        .containsExactly(
            "f:1:4: this alias has no anchor; put `&NAME` on an earlier value, or quotes around a"
                + " value that begins with `*`");
    assertThat(problemsOf("a: &x [*x]")).hasSize(1).first().asString().startsWith("f:1:8");
  }

  @Test
  void aliases_cannot_make_a_small_file_large_or_deep() {
    var lines = new StringBuilder("a0: &a0 [x]\n");
    for (int i = 1; i < 30; i++) {
      lines.append("a%d: &a%d [%s]\n".formatted(i, i, "*a%d, ".formatted(i - 1).repeat(9)));
    }
    assertThat(problemsOf(lines.toString()))
        .hasSize(1)
        .first()
        .asString()
        .contains("expand to too many values");
    var deep = new StringBuilder("a0: &a0 [x]\n");
    for (int i = 1; i < 9; i++) {
      deep.append("a%d: &a%d %s*a%d%s\n".formatted(i, i, "[".repeat(40), i - 1, "]".repeat(40)));
    }
    assertThat(problemsOf(deep.toString())).hasSize(1).first().asString().startsWith("f:3:");
  }

  @Test
  void a_no_break_space_that_breaks_the_file_is_reported_with_its_position() {
    assertThat(problemsOf("a: 1\nb:\u00A05\nc: 2"))
        .hasSize(1)
        .first()
        .asString()
        .startsWith("f:2:3: invalid YAML: no-break space");
    assertThat(json("a: 5\u00A0s")).isEqualTo("{\"a\": \"5\u00A0s\"}");
  }

  @Test
  void a_no_break_space_that_changes_the_structure_is_reported() {
    for (String text : List.of("a:\n\u00A0\u00A0b: 1", "a:\n  ttl:\u00A040", "a:\n  b: \u00A040")) {
      assertThat(problemsOf(text)).singleElement().asString().startsWith("f:2:").contains("U+00A0");
    }
  }

  @Test
  void a_tag_is_refused_since_its_value_would_be_lost() {
    assertThat(problemsOf("password: !secret"))
        .containsExactly(
            "f:1:11: this is a YAML tag, which is not supported; put quotes around a value"
                + " that begins with `!`");
    assertThat(json("a: !!str 5")).isEqualTo("{\"a\": 5}");
  }

  @Test
  void a_second_document_and_a_control_character_are_reported_with_their_positions() {
    assertThat(problemsOf("a: 1\n---\nb: 2"))
        .containsExactly(
            "f:2:1: a second YAML document begins here; put each document in its own file");
    assertThat(problemsOf("a: 1\nb: \u0007"))
        .hasSize(1)
        .first()
        .asString()
        .startsWith("f:2:4: the control character U+0007 is not allowed");
    assertThat(problemsOf("")).containsExactly("f:1:1: the file is empty");
    assertThat(problemsOf("# nothing")).containsExactly("f:1:1: the file is empty");
  }

  @Test
  void a_final_separator_is_refused_only_where_patroni_refuses_it() {
    assertThat(problemsOf("a: 1\n---\n")).isEmpty();
    assertThat(LocatedYaml.readAsPyYaml("f", "a: 1\n---\n", new Problems())).isEmpty();
  }
}
