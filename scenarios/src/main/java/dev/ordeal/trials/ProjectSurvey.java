package dev.ordeal.trials;

import dev.ordeal.adopt.Adoption;
import dev.ordeal.adopt.ObservedEnvironment;
import dev.ordeal.containers.compose.SurveyCopy;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.discovery.Survey;
import dev.ordeal.world.World;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Starts a copy of a Compose project and observes its cluster, to complete a draft of its
 * environment file. Closing removes the copy; a signal handler may do that while {@link #observe}
 * runs.
 */
public final class ProjectSurvey implements AutoCloseable {
  private final Path file;
  private final Optional<LocatedNode> written;
  private final SurveyCopy copy;
  private final World world;

  /**
   * @param file the place of the draft
   * @param text that of the draft, which need not be saved
   * @param draft what {@code text} declares
   */
  public ProjectSurvey(Path file, String text, EnvironmentPlan draft, World world) {
    this.file = file;
    written = LocatedYaml.read(file.toString(), text, new Problems());
    copy = new SurveyCopy(draft);
    this.world = world;
  }

  /**
   * Starts the copy and observes it.
   *
   * @throws dev.ordeal.environment.UnsupportedProject when the project cannot be judged
   */
  public Adoption observe() {
    var survey = new Survey(copy.start(Survey.LIMIT), copy.logins(), world);
    return ObservedEnvironment.of(
        survey.observe(), copy.project(), file.toAbsolutePath().resolveSibling(""), written);
  }

  @Override
  public void close() {
    copy.close();
  }
}
