package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.compose.ComposeEnvironment;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DraftsTest {
  private static final String DRAFT = "compose: { file: compose.yaml, draft: true }\n";
  private static final String OBSERVED = "compose: { file: compose.yaml }\nnodes: [a, b]\n";
  private static final Position PLACE = new Position("scenario.yaml", 1, 1);

  @TempDir Path folder;

  private final Problems problems = new Problems();
  private final Drafts drafts = new Drafts();
  private int surveys;

  @BeforeEach
  void writeProject() throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: {}");
    Files.writeString(folder.resolve("own.yaml"), DRAFT);
  }

  private Optional<EnvironmentPlan> find() {
    return EnvironmentLibrary.beside(folder).find("own.yaml", PLACE, problems);
  }

  private Optional<EnvironmentPlan> findObserved() {
    return drafts.observing(
        (_, _, _) -> {
          surveys++;
          return Optional.of(OBSERVED);
        },
        this::find);
  }

  @Test
  void a_draft_is_observed_once_and_the_result_is_kept_for_run_folders() {
    assertThat(findObserved().orElseThrow().nodes()).hasSize(2);
    assertThat(findObserved()).get().matches(plan -> !Drafts.isDraft(plan));

    assertThat(surveys).isOne();
    assertThat(
            EnvironmentLibrary.beside(folder)
                .sourceWithSettings("own.yaml", findObserved().orElseThrow()))
        .contains(OBSERVED);
    assertThat(EnvironmentLibrary.beside(folder).source("own.yaml")).contains(DRAFT);
  }

  @Test
  void what_one_command_has_observed_is_unknown_to_another() {
    findObserved();

    assertThat(new Drafts().observing((_, _, _) -> Optional.empty(), this::find))
        .get()
        .matches(Drafts::isDraft);
  }

  @Test
  void an_edited_draft_is_observed_again() throws IOException {
    findObserved();
    Files.writeString(folder.resolve("own.yaml"), DRAFT + "disk: 1GB\n");
    findObserved();

    assertThat(surveys).isEqualTo(2);
  }

  @Test
  void without_an_observer_a_draft_is_read_as_it_is() {
    assertThat(find()).get().matches(Drafts::isDraft);
  }

  @Test
  void a_draft_that_one_observer_left_is_observed_by_the_next() {
    assertThat(drafts.observing((_, _, _) -> Optional.empty(), this::find))
        .get()
        .matches(Drafts::isDraft);

    assertThat(findObserved().orElseThrow().nodes()).hasSize(2);
  }

  @Test
  void a_draft_itself_is_never_started() {
    assertThatThrownBy(() -> new ComposeEnvironment(find().orElseThrow(), RealWorld.of(1)))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContaining("it is a draft");
  }

  @Test
  void other_files_are_not_observed() throws IOException {
    Files.writeString(folder.resolve("own.yaml"), OBSERVED);

    assertThat(findObserved()).isPresent();
    assertThat(surveys).isZero();
  }

  @Test
  void nothing_is_started_for_input_that_is_already_invalid() {
    problems.add(PLACE, "unknown key", "");

    assertThat(findObserved()).isEmpty();
    assertThat(surveys).isZero();
  }

  @Test
  void a_failed_survey_is_not_repeated() {
    Drafts.Observer refusing =
        (_, _, _) -> {
          throw new UnsupportedProject("no primary");
        };

    assertThatThrownBy(() -> drafts.observing(refusing, this::find)).hasMessage("no primary");
    assertThatThrownBy(this::findObserved).hasMessage("no primary");
    assertThat(surveys).isZero();
  }
}
