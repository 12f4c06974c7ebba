package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.rules.Rules;
import dev.ordeal.environment.configuration.PatroniTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code assess --plan}, which starts nothing. */
class AssessReviewTest {
  @TempDir private Path folder;

  @Test
  void every_rule_has_a_planted_weakness_and_a_source() {
    // ManifestReviewTest has those for CloudNativePG.
    assertThat(Rules.all())
        .filteredOn(rule -> !rule.source().startsWith("https://cloudnative-pg.io/"))
        .allSatisfy(rule ->
            assertThat(rule.source())
                .matches("https://(patroni.readthedocs.io|www.postgresql.org|docs.haproxy.org)/.+"))
        .extracting(AdviceRule::name)
        .containsExactlyElementsOf(
            Stream.of(PlantedWeakness.values()).map(PlantedWeakness::rule).toList());
  }

  @Test
  void a_sound_configuration_has_no_weakness_and_is_marked_as_not_tested() throws IOException {
    var called = review(PlantedWeakness.writeSound(folder), "--rto=35s", "--rpo=0");

    assertThat(result(called).weaknesses()).isEmpty();
    assertThat(called.exitCode()).isZero();
    assertThat(called.error())
        .endsWith("Objective (RTO 35 s, RPO 0 s) met by the settings; not yet tested.\n");
  }

  @ParameterizedTest
  @EnumSource
  void a_planted_weakness_is_named_and_its_patch_trips_no_rule(PlantedWeakness planted)
      throws Exception {
    List<String> files = planted.writeInto(folder);
    String[] options = planted.options().toArray(String[]::new);
    var called = review(files, options);
    Assessment before = result(called);

    assertThat(before.weaknesses())
        .as(called.error())
        .filteredOn(each -> each.rule().equals(planted.rule()))
        .singleElement()
        .satisfies(found ->
            assertThat(found.proof())
                .startsWith(planted.isProvable() ? "Not yet tested" : "Cannot be tested: "));
    String apply = before.change().map(Assessment.Change::apply).orElse("");
    if (!apply.isEmpty()) {
      assertThat(new ProcessBuilder("sh", "-c", apply).start().waitFor()).isZero();
      var again = review(files, options);
      List<String> byHand =
          before.weaknesses().stream()
              .filter(each ->
                  each.settings().isEmpty()
                      || each.settings().stream()
                          .anyMatch(setting -> setting.place() == Setting.Place.TOPOLOGY))
              .map(Weakness::rule)
              .toList();
      assertThat(result(again).weaknesses())
          .as(again.error())
          .extracting(Weakness::rule)
          .isSubsetOf(byHand);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', true", "--patroni-version=3.3.2, true", "--patroni-version=4.0.5, quorum"})
  void quorum_mode_is_advised_only_for_patroni_4_and_an_rpo_of_0_needs_strict_mode(
      String version, String mode) throws IOException {
    List<String> files = PlantedWeakness.ASYNCHRONOUS_REPLICATION.writeInto(folder);

    assertThat(result(review(files, "--rpo=0", version)).change().orElseThrow().command())
        .isEqualTo(
            "patronictl edit-config --set synchronous_mode="
                + mode
                + " --set synchronous_mode_strict=true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"patroni | ''", "reference | 'versions: { patroni: 3.3.2 }'"})
  void an_imported_file_gets_quorum_mode_only_if_its_environment_allows_for_it(
      String agent, String versions) throws IOException {
    PlantedWeakness.ASYNCHRONOUS_REPLICATION.writeInto(folder);
    Path file =
        Files.writeString(
            folder.resolve("shop.yaml"),
            "agent: { kind: %s, configuration-file: patroni.yml }\n%s".formatted(agent, versions));

    assertThat(
            result(review(List.of(file.toString()), "--only=switchover", "--rpo=0"))
                .change()
                .orElseThrow()
                .command())
        .contains("synchronous_mode=true");
  }

  @Test
  void the_patch_for_two_nodes_promises_no_rpo_and_is_no_regression() throws Exception {
    List<String> files =
        PlantedWeakness.writeSound(
            folder,
            "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
            "",
            "    server db3 198.18.0.13:5432 check port 8008\n",
            "",
            ",198.18.0.22:2379,198.18.0.23:2379",
            "");
    var before = review(files, "--rpo=0");
    assertThat(result(before).review().orElseThrow().advised().getLast().harms())
        .containsExactly(Harm.LOST_WRITES);
    Path baseline = Files.writeString(folder.resolve("before.json"), before.output());
    assertThat(
            new ProcessBuilder("sh", "-c", result(before).change().orElseThrow().apply())
                .start()
                .waitFor())
        .isZero();

    assertThat(review(files, "--rpo=0", "--baseline=" + baseline).exitCode()).isZero();
    assertThat(review(files, "--rpo=0", "--baseline=" + folder + "/missing.json").exitCode())
        .isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "!"})
  void a_password_that_yaml_takes_for_syntax_is_not_printed(String first) throws IOException {
    var called =
        review(
            PlantedWeakness.writeSound(
                folder, "password: made-up-for-assess", "password: " + first + "made-up"));

    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).contains("quot").doesNotContain("made-up");
  }

  /** With these common settings, HAProxy kept 70 sessions in containers. */
  @ParameterizedTest
  @CsvSource({"60, 1", "100, 0"})
  void a_maxconn_that_the_clients_of_a_run_use_up_is_a_miss(int limit, int exitCode)
      throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(
            folder,
            "defaults\n",
            "global\n maxconn " + limit + "\ndefaults\n",
            "connect 2s",
            "connect 4s",
            "inter 1s",
            "inter 3s");

    assertThat(review(files, "--rto=45s").exitCode()).isEqualTo(exitCode);
  }

  @Test
  void a_slot_that_only_the_outdated_bootstrap_section_has_is_no_weakness() throws IOException {
    List<String> files = new ArrayList<>(PlantedWeakness.SLOTS_WITHOUT_DECODING.writeInto(folder));
    files.add(
        Files.writeString(folder.resolve("shown.yml"), "ttl: 20\nloop_wait: 2\nretry_timeout: 3\n")
            .toString());

    assertThat(result(review(files)).weaknesses())
        .extracting(Weakness::rule)
        .contains("no-failsafe-mode")
        .doesNotContain("slots-without-decoding", "unbounded-slots");
  }

  @Test
  void patroni_3_reads_quorum_mode_as_asynchronous() throws IOException {
    var called = review(PlantedWeakness.writeSound(folder), "--rpo=0", "--patroni-version=3.3.2");

    assertThat(called.exitCode()).isOne();
    assertThat(called.error())
        .contains("reads `synchronous_mode: quorum` as off", "synchronous_mode=true");
  }

  @Test
  void strict_mode_is_not_applied_to_two_nodes() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(
            folder,
            "    synchronous_mode_strict: true\n",
            "",
            "    server db3 198.18.0.13:5432 check port 8008\n",
            "");
    var called = review(files, "--rpo=0");

    assertThat(called.exitCode()).isOne();
    assertThat(called.error()).contains("needs a third node");
    assertThat(result(called).change()).isEmpty();
  }

  @Test
  void health_checks_are_not_blamed_for_time_that_the_wait_for_a_standby_hides()
      throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(
            folder, "ttl: 20", "ttl: 30", "loop_wait: 2", "loop_wait: 10", "rise 1", "rise 6");

    assertThat(result(review(files, "--rto=50s", "--only=power-loss")).weaknesses())
        .extracting(Weakness::rule)
        .contains("long-lease")
        .doesNotContain("slow-health-checks");
  }

  @Test
  void advice_for_strict_mode_does_not_hide_slow_health_checks() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(
            folder,
            "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
            "",
            "ttl: 20",
            "ttl: 30",
            "loop_wait: 2",
            "loop_wait: 10",
            "rise 1",
            "rise 6");

    assertThat(result(review(files, "--rto=28s", "--rpo=0")).weaknesses())
        .extracting(Weakness::rule)
        .startsWith("asynchronous-replication", "long-lease", "slow-health-checks");
  }

  @Test
  void a_delay_that_patroni_drops_is_no_weakness() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(folder, "\"on\"", "\"on\", recovery_min_apply_delay: 1h");

    assertThat(result(review(files)).weaknesses()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ',198.18.0.22:2379,198.18.0.23:2379' | ''                             | the size of the store
          '  listen: 0.0.0.0:5432'             | '  pre_promote: /usr/bin/fence' | postgresql.pre_promote
          """)
  void what_the_settings_do_not_tell_is_not_met(String old, String text, String unknown)
      throws IOException {
    var called = review(PlantedWeakness.writeSound(folder, old, text), "--rto=35s");

    assertThat(called.exitCode()).isEqualTo(3);
    assertThat(called.error()).contains("Inconclusive, since the result depends on " + unknown);
  }

  @Test
  void the_loss_of_a_host_takes_at_least_as_long_as_that_of_a_node() throws IOException {
    assertThat(
            review(PlantedWeakness.writeSound(folder), "--only=host-loss", "--rto=5s").exitCode())
        .isOne();
  }

  @Test
  void tags_of_the_user_and_an_obsolete_bootstrap_section_have_no_misspelt_keys()
      throws IOException {
    List<String> files =
        new ArrayList<>(
            PlantedWeakness.writeSound(
                folder,
                "loop_wait",
                "loop_wiat",
                "watchdog:",
                "tags: { failover: true, replica: reports }\nwatchdog:"));
    files.add(
        Files.writeString(folder.resolve("shown.yml"), "loop_wait: 3\nfailsafe_mode: true\n")
            .toString());

    assertThat(result(review(files)).weaknesses())
        .extracting(Weakness::rule)
        .doesNotContain("misspelt-key");
  }

  @Test
  void an_rpo_is_missed_whichever_failures_are_selected() throws IOException {
    List<String> files = PlantedWeakness.ASYNCHRONOUS_REPLICATION.writeInto(folder);

    assertThat(review(files, "--only=switchover", "--rpo=0").exitCode()).isOne();
    assertThat(review(files, "--rto=35s").exitCode()).as("without an RPO").isZero();
  }

  @Test
  void advised_times_are_valid_and_leave_the_watchdog_its_slack() throws IOException {
    var random = new Random(1);
    for (int i = 0; i < 40; i++) {
      int ttl = random.nextInt(30, 120);
      String times =
          "ttl: %d\n    loop_wait: %d\n    retry_timeout: %d"
              .formatted(ttl, random.nextInt(1, 11), random.nextInt(3, 11));
      int rto = random.nextInt(10, ttl);
      List<String> files =
          PlantedWeakness.writeSound(
              folder,
              "ttl: 20\n    loop_wait: 2 # seconds\n    retry_timeout: 5",
              times,
              "mode: required",
              "mode: required, safety_margin: -1");
      Assessment found = result(review(files, "--only=power-loss", "--rto=" + rto + "s"));
      List<Long> advised =
          found.weaknesses().getFirst().settings().stream()
              .limit(3)
              .map(each -> Long.valueOf(each.value()))
              .toList();
      var chosen = new PatroniTimes(advised.get(0), advised.get(1), advised.get(2));

      assertThat(PatroniTimes.adjusted(chosen.ttl(), chosen.loopWait(), chosen.retryTimeout()))
          .as(times)
          .isEqualTo(chosen);
      assertThat(chosen.ttl() / 2 - chosen.loopWait()).as(times).isGreaterThanOrEqualTo(5);
      assertThat(found.review().orElseThrow().advised().getFirst().worstCase().orElseThrow())
          .as(times)
          .isLessThanOrEqualTo(Math.max(rto, 25));
    }
  }

  @Test
  void the_cause_that_costs_the_most_time_comes_first() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(
            folder, "ttl: 20", "ttl: 40", "inter 1s fall 3 rise 1", "inter 3s fall 3 rise 2");

    assertThat(result(review(files, "--rto=30s")).weaknesses())
        .extracting(Weakness::rule)
        .startsWith("long-lease", "slow-health-checks");
  }

  @Test
  void the_worst_case_is_that_of_the_slowest_server() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(folder, ".13:5432 check", ".13:5432 inter 10s rise 3 check");

    assertThat(result(review(files, "--only=power-loss")).forecasts().getFirst().worstCase())
        .hasValue(60.0);
  }

  @Test
  void a_longer_worst_case_or_a_new_weakness_is_a_regression() throws IOException {
    List<String> files = PlantedWeakness.LONG_LEASE.writeInto(folder);
    String baseline =
        "--baseline="
            + Files.writeString(folder.resolve("before.json"), review(files, "--rto=35s").output());
    assertThat(review(files, "--rto=35s", baseline).exitCode()).isZero();

    PlantedWeakness.writeSound(folder, "ttl: 20", "ttl: 45", "    failsafe_mode: true\n", "");
    var worse = review(files, "--rto=35s", baseline);

    assertThat(worse.exitCode()).isOne();
    assertThat(worse.error())
        .contains(
            "Regression in power-loss: the worst case is 52 s instead of 47 s",
            "Regression in the settings: When the store");
  }

  @Test
  void all_formats_have_the_verdict_and_keep_the_text_of_the_files_as_text() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(folder, "scope: shop", "scope: <b>*shop", "ttl: 20", "ttl: 40");
    var called =
        review(
            files,
            "--rto=35s",
            "--junit-xml=" + folder + "/junit.xml",
            "--metrics=" + folder + "/metrics",
            "--markdown=" + folder + "/result.md");

    assertThat(called.exitCode()).isOne();
    assertThat(folder.resolve("junit.xml"))
        .content()
        .contains("name=\"long-lease\"", "<failure", "&lt;b&gt;*shop");
    assertThat(folder.resolve("metrics"))
        .content()
        .contains("failure=\"power-loss\"} 47", "kind=\"weakness\"} 1");
    assertThat(folder.resolve("result.md"))
        .content()
        .startsWith("## Objective (RTO 35 s) missed by the settings; not yet tested")
        .contains("\\<b>\\*shop");
    try (var pages = Files.find(folder, 3, (path, _) -> path.endsWith("index.html"))) {
      assertThat(pages.findFirst().orElseThrow())
          .content()
          .contains("&lt;b&gt;*shop")
          .doesNotContain("<b>*", "made-up");
    }
  }

  @Test
  void a_baseline_of_another_cluster_is_refused() throws IOException {
    List<String> files = PlantedWeakness.writeSound(folder);
    Path baseline = Files.writeString(folder.resolve("before.json"), review(files).output());
    PlantedWeakness.writeSound(folder, "scope: shop", "scope: billing");

    var called = review(files, "--baseline=" + baseline);

    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).hasLineCount(1).contains("--baseline", "`shop`", "`billing`");
  }

  @Test
  void a_baseline_for_files_without_a_scope_is_compared_in_any_folder() throws IOException {
    List<String> before = List.of(shownIn("laptop"));
    Path baseline = Files.writeString(folder.resolve("before.json"), review(before).output());

    var called = review(List.of(shownIn("runner")), "--baseline=" + baseline);

    assertThat(called.exitCode()).isZero();
    assertThat(called.error()).contains("the baseline is that of `laptop`");
  }

  private String shownIn(String name) throws IOException {
    Path file = Files.createDirectory(folder.resolve(name)).resolve("shown.yml");
    return Files.writeString(file, "ttl: 30\nloop_wait: 10\n").toString();
  }

  @Test
  void a_node_that_only_serves_reads_is_counted_apart_and_keeps_its_tags() throws IOException {
    String third = "    server db3 198.18.0.13:5432 check port 8008\n";
    List<String> files =
        new ArrayList<>(
            PlantedWeakness.writeSound(
                folder,
                third,
                "listen reads\n    bind :5001\n    option httpchk /replica\n" + third));
    files.add(node(2, "watchdog:", "watchdog:"));
    files.add(node(3, "watchdog:", "tags: { nosync: true, nofailover: true }\nwatchdog:"));

    var called = review(files);

    assertThat(called.error()).contains("servers 2 and 1 only for reads,");
    assertThat(result(called).weaknesses()).extracting(Weakness::rule).contains("no-spare-standby");
  }

  /** Writes the file of a further node, which differs from the first in one text. */
  private String node(int number, String old, String text) throws IOException {
    return Files.writeString(
            folder.resolve("db" + number + ".yml"),
            Files.readString(folder.resolve("patroni.yml"))
                .replace("db1", "db" + number)
                .replace(".0.11:", ".0.1" + number + ":")
                .replace(old, text))
        .toString();
  }

  @ParameterizedTest
  @CsvSource({
    "64mb, true",
    "64M, true",
    "1KB, true",
    "1MiB, true",
    "10s, true",
    "64MB, false",
    "1.5GB, false",
    "512kB, false",
    "64%20MB, false",
    "1048576, false",
    "0, false"
  })
  void a_lag_limit_counts_only_with_a_unit_of_patroni(String lag, boolean isIgnored)
      throws IOException {
    String reads =
        "listen reads\n"
            + " bind :5001\n"
            + " option httpchk /replica?lag=%s\n"
            + " server db1 198.18.0.11:5432 check port 8008\n";
    var called =
        review(
            PlantedWeakness.writeSound(
                folder, "listen primary", reads.formatted(lag) + "listen primary"));

    assertThat(result(called).weaknesses())
        .extracting(Weakness::rule)
        .isEqualTo(isIgnored ? List.of("ignored-lag-limit") : List.of());
    assertThat(called.error().contains(", lag " + lag)).as("imported").isEqualTo(!isIgnored);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          parameters: { synchronous_commit: local }        | local-commits
          parameters: { synchronous_commit: off }          | local-commits
          parameters: { synchronous_commit: remote_write } | local-commits
          use_pg_rewind: false                             | no-rewind
          parameters: { synchronous_commit: remote_apply } |
          """)
  void a_setting_of_one_node_is_reviewed(String setting, @Nullable String rule) throws Exception {
    List<String> files = new ArrayList<>(PlantedWeakness.writeSound(folder));
    files.add(node(2, "  data_dir:", "  " + setting + "\n  data_dir:"));

    var called = review(files, "--rpo=0");

    assertThat(called.exitCode()).as(called.error()).isEqualTo(rule == null ? 0 : 1);
    if (rule != null) {
      assertThat(result(called).weaknesses())
          .singleElement()
          .satisfies(found -> assertThat(found.rule()).isEqualTo(rule))
          .satisfies(found -> assertThat(found.sentence()).contains("db2.yml"));
      String apply = result(called).change().orElseThrow().apply();
      assertThat(new ProcessBuilder("sh", "-c", apply).start().waitFor()).isZero();
      assertThat(review(files, "--rpo=0").exitCode()).isZero();
    }
  }

  @Test
  void the_verdict_names_the_option_that_settles_it() throws IOException {
    List<String> files =
        PlantedWeakness.writeSound(folder, ",198.18.0.22:2379,198.18.0.23:2379", "");

    assertThat(review(files).error().lines().toList().getLast()).contains("--store-members N");
    assertThat(review(files, "--store-members=3").exitCode()).isZero();
    assertThat(review(files, "--store-members=1").exitCode()).isOne();
  }

  @Test
  void a_review_says_nothing_about_a_copy() throws IOException {
    var called =
        review(
            PlantedWeakness.writeSound(
                folder,
                ",198.18.0.22:2379,198.18.0.23:2379",
                "",
                "  data_dir:",
                "  custom_conf: /etc/more.conf\n  data_dir:",
                "listen primary",
                "listen statistics\n    bind :7000\nlisten primary"));

    assertThat(called.error().lines().filter(line -> line.matches("(note|assumed): .*")))
        .anyMatch(line -> line.contains("imported: ttl 20"))
        .anyMatch(line -> line.contains("postgresql.custom_conf"))
        .noneMatch(line ->
            line.matches(
                ".*(copy|containers|cannot test|Ordeal's own|removed:|ignored:|timers|has 3"
                    + " members).*"));
  }

  private Called review(List<String> files, String... options) {
    return Called.with(
        Stream.of(
                List.of("assess", "--plan", "--json", "--runs=" + folder.resolve("runs")),
                files,
                List.of(options))
            .flatMap(List::stream)
            .filter(word -> !word.isEmpty())
            .toArray(String[]::new));
  }

  private static Assessment result(Called called) {
    return AssessCommandTest.result(called);
  }
}
