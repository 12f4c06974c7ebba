package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.PatronictlSteps.Step;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.Rotation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;

/**
 * patronictl, as Patroni ships it, against the reference agent and against Patroni: what it says
 * and how it ends must be the same, but for names, positions and times.
 */
@Tag("container")
@Tag("full")
class PatronictlIT {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String SCOPE = "patronictl";
  private static final PatronictlSteps STORY = PatronictlSteps.read();

  /** The reference agent has no Citus; a watch prints the same anew until it is interrupted. */
  private static final Set<String> LEFT_OUT = Set.of("--group", "--watch", "-W");

  @Test
  void every_command_and_option_is_played() throws IOException, InterruptedException {
    List<String> known = known();
    assertThat(known).hasSizeGreaterThan(70);
    assertThat(known)
        .filteredOn(name -> Arrays.stream(name.split(" ")).noneMatch(LEFT_OUT::contains))
        .allSatisfy(name -> assertThat(STORY.calls()).anyMatch(call -> plays(call, name)));
  }

  /**
   * @param name of a command, and where it is an option's its spellings
   */
  private static boolean plays(Step.Call call, String name) {
    List<String> names = List.of(name.split(" "));
    List<String> spellings = names.subList(1, names.size());
    return call.words().getFirst().equals(names.getFirst())
        && (spellings.isEmpty() || call.words().stream().anyMatch(spellings::contains));
  }

  private static List<String> known() throws IOException, InterruptedException {
    try (var container = new GenericContainer<>(Images.configured().postgres())) {
      container.withCreateContainerCmdModifier(
          command -> command.withEntrypoint("sleep").withCmd("infinity"));
      container.start();
      ExecResult answer =
          container.execInContainer(
              "python3", "-c", PatronictlSteps.resource("patronictl-options.py"));
      assertThat(answer.getExitCode()).as(answer.getStderr()).isZero();
      return answer.getStdout().lines().toList();
    }
  }

  static List<String> stores() {
    return Rotation.of(List.of("etcd", "zookeeper", "consul"), 1);
  }

  @ParameterizedTest
  @MethodSource("stores")
  void says_the_same_of_both_agents(String store) {
    Map<String, List<Said>> said = new ConcurrentHashMap<>();
    Parallel.forEach(List.of("patroni", "reference"), agent -> said.put(agent, play(store, agent)));
    List<Said> patroni = said.getOrDefault("patroni", List.of());
    List<Said> ours = said.getOrDefault("reference", List.of());
    assertThat(patroni).hasSameSizeAs(ours).hasSameSizeAs(STORY.calls());
    var softly = new SoftAssertions();
    for (int i = 0; i < patroni.size(); i++) {
      Said expected = patroni.get(i);
      Said found = ours.get(i);
      System.out.println((found.equals(expected) ? "same  " : "other ") + expected);
      softly.assertThat(found).isEqualTo(expected);
    }
    softly.assertAll();
  }

  /** What a command said, without what differs from run to run. */
  private record Said(String command, long exitCode, String text) {
    @Override
    public String toString() {
      return "patronictl " + command + " -> " + exitCode + "\n" + text;
    }
  }

  private static List<Said> play(String store, String agent) {
    EnvironmentPlan plan =
        Plans.read(
            SCOPE,
            """
            store: { kind: %s }
            agent: { kind: %s, ttl: 20s, loop-wait: 1s, retry-timeout: 3s }
            """
                .formatted(store, agent));
    assertThat(plan.agent().kind().name()).isEqualToIgnoringCase(agent);
    List<Said> said = new ArrayList<>();
    try (var started = new Started(plan)) {
      var stage = new Stage(started, plan.nodes().getFirst());
      stage.awaitStreaming();
      stage.castAnew();
      for (Step step : STORY.steps()) {
        try {
          switch (step) {
            case Step.Call call -> said.add(stage.say(call));
            case Step.AwaitListed(int count, String words) -> stage.awaitListed(count, words);
            case Step.AwaitStreaming() -> stage.awaitStreaming();
            case Step.CastAnew() -> stage.castAnew();
            case Step.OnMember(String member, String script) -> stage.onMember(member, script);
          }
        } catch (RuntimeException | AssertionError e) {
          String last = said.isEmpty() ? "" : "after " + said.getLast() + "\n";
          throw new AssertionError(agent + " at '" + step + "':\n" + last + stage.listed(), e);
        }
      }
    }
    return said;
  }

  /** An environment, and what its members are called in the story. */
  private static final class Stage {
    private static final List<String> ROLES = List.of("LEADER", "FIRST", "SECOND");
    private static final Pattern CANDIDATES = Pattern.compile("(?m)^Candidate (.*) : ");
    private static final String KEPT_PATRONICTL = PatronictlSteps.resource("patronictl-kept.py");
    private static final String KEEP =
        """
        printf %s "$1" >/tmp/patronictl.py
        setsid python3 /tmp/patronictl.py serve </dev/null >/tmp/patronictl.log 2>&1 &
        for _ in {1..300}; do
          [ -S /tmp/patronictl.socket ] && exit
          sleep 0.1
        done
        cat /tmp/patronictl.log >&2
        exit 1
        """;

    private final Started started;
    private final NodeName asked;
    private List<String> cast = List.of();

    Stage(Started started, NodeName asked) {
      this.started = started;
      this.asked = asked;
      ExecAnswer kept =
          started
              .member(asked)
              .exec("postgres", LIMIT, "bash", "-c", KEEP, "bash", KEPT_PATRONICTL);
      assertThat(kept.ok()).as(kept.describe()).isTrue();
    }

    /** By their roles, and then by their names. */
    void castAnew() {
      List<String> order = List.of("Leader", "Standby Leader", "Sync Standby", "Replica");
      cast =
          rows().stream()
              .sorted(
                  Comparator.<List<String>>comparingInt(row -> order.indexOf(row.get(3)))
                      .thenComparing(row -> row.get(1)))
              .map(row -> row.get(1))
              .toList();
      assertThat(cast).hasSameSizeAs(ROLES);
    }

    String named(String text) {
      String named = text.replace("SCOPE", SCOPE);
      for (int i = 0; i < cast.size(); i++) {
        named = named.replace(ROLES.get(i), cast.get(i));
      }
      return named;
    }

    /** Names with their order, positions, times and the widths of columns differ between runs. */
    String unnamed(String text) {
      String plain = text;
      for (int i = 0; i < cast.size(); i++) {
        plain = plain.replace(cast.get(i), ROLES.get(i));
      }
      plain =
          plain
              .replaceAll(
                  "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(:\\d\\d([.,]\\d+)?)?([+-]\\d\\d:?\\d\\d)?",
                  "TIME")
              .replaceAll("\\b[0-9A-F]+/[0-9A-F]{4,}\\b", "LSN")
              .replaceAll("\\[\\s*(\\d+),\\s*\\d+,", "[$1, POSITION,")
              .replaceAll("\"LSN\": \\d+", "\"LSN\": POSITION")
              .replaceAll("\\bLSN: \\d+", "LSN: POSITION")
              .replaceAll("(?m)^(\\d+)\\t\\d+\\t", "$1\tPOSITION\t")
              .replaceAll("(?m)^(\\|\\s+\\d+ \\|)\\s+\\d+ \\|", "$1 POSITION |")
              .replaceAll("\\b\\d{19}\\b", "IDENTIFIER")
              .replace("}, {", "}\n{")
              .replaceAll("[\\[\\]]", "")
              .replaceAll("-+", "-")
              .replaceAll("[ \\t]+", " ");
      plain =
          CANDIDATES
              .matcher(plain)
              .replaceAll(found ->
                  "Candidate "
                      + Arrays.stream(found.group(1).split(", "))
                          .sorted()
                          .collect(Collectors.joining(", "))
                      + " : ");
      return plain.lines().map(String::strip).sorted().collect(Collectors.joining("\n"));
    }

    Said say(Step.Call call) {
      ExecAnswer answer = patronictl(call.arguments());
      String text = unnamed(withoutChanges(answer.output()) + "\n" + answer.errors());
      return new Said(call.arguments(), answer.exitCode(), text);
    }

    /**
     * What a command shows of the members a second time, and how often it looks at them while they
     * change, is a matter of milliseconds.
     */
    private static String withoutChanges(String output) {
      List<String> kept = new ArrayList<>();
      int tables = 0;
      boolean inTable = false;
      for (String line : output.lines().toList()) {
        boolean row = line.matches("[|+].*[|+]");
        tables += row && !inTable ? 1 : 0;
        inTable = row;
        if (!(row && tables > 1) && !line.contains("cluster is unlocked: ")) {
          kept.add(line);
        }
      }
      return String.join("\n", kept);
    }

    private ExecAnswer patronictl(String arguments) {
      return bash(
          asked,
          "source /etc/ordeal/passwords; export COLUMNS=200 PGPASSWORD=$POSTGRES; "
              + "patronictl() { python3 -SE /tmp/patronictl.py \"$@\"; }; patronictl "
              + named(arguments));
    }

    private ExecAnswer bash(NodeName member, String script) {
      MemberContainer part = started.member(member);
      return part.exec("postgres", LIMIT, "bash", "-c", script);
    }

    void onMember(String member, String script) {
      ExecAnswer answer = bash(new NodeName(named(member)), named(script));
      assertThat(answer.ok()).as(answer.describe()).isTrue();
    }

    /**
     * Until the keys of the members say so, too: a replica that has just started has received only
     * the beginning of its WAL segment, and is listed with a lag that it does not have.
     */
    void awaitStreaming() {
      started.awaitSteady();
      Started.eventually(() -> {
        List<List<String>> rows = rows();
        return rows.stream().map(row -> row.get(5)).distinct().count() == 1
            && rows.stream().filter(Stage::streamsWithoutLag).count() == 2;
      });
    }

    private static boolean streamsWithoutLag(List<String> row) {
      return row.get(4).equals("streaming") && row.get(7).equals("0") && row.get(9).equals("0");
    }

    /** Until the keys in the store tell it, from which patronictl also decides what to ask. */
    void awaitListed(int count, String words) {
      Pattern wanted = Pattern.compile(Pattern.quote(named(words)));
      Started.eventually(
          () -> wanted.matcher(listed().replaceAll(" +", " ")).results().count() == count);
    }

    String listed() {
      return patronictl("list").output();
    }

    /** Where a restart is pending for several reasons, a row goes on in lines of its own. */
    private List<List<String>> rows() {
      return patronictl("list -f tsv")
          .output()
          .lines()
          .filter(line -> line.contains("\t"))
          .skip(1)
          .map(line -> List.of(line.split("\t", -1)))
          .toList();
    }
  }
}
