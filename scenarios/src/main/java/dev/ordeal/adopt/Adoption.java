package dev.ordeal.adopt;

import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The environment that was recognised in a compose file.
 *
 * @param text the environment file
 * @param found what was recognised: a word for the part of the environment, and what it is
 * @param unknown what could not be told, and what the file says instead, a line each
 * @param warnings those of Compose, and what would keep a copy from working, a line each
 */
public record Adoption(
    String text, SequencedMap<String, String> found, List<String> unknown, List<String> warnings) {
  public Adoption {
    found = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(found));
    unknown = List.copyOf(unknown);
    warnings = List.copyOf(warnings);
  }

  /**
   * Recognises the members of {@code project}; starts nothing. Empty, with the problems noted, if
   * no copy of it can be judged. Adds notes on what a copy leaves out.
   *
   * @param name the compose file as the user gave it, for problems
   * @param folder the folder of the environment file, from which its paths lead
   */
  public static Optional<Adoption> of(
      ComposeProject project, String name, Path folder, Problems problems) {
    if (!Files.isRegularFile(project.file())) {
      return problems.none(
          new Position(name, 1, 1), "file not found", "give the path of a Compose file");
    }
    try {
      return of(project, project.read(), name, folder, problems);
    } catch (ComposeFailed failure) {
      return problems.none(
          new Position(name, failure.line(), 1), String.valueOf(failure.getMessage()), "");
    }
  }

  static Optional<Adoption> of(
      ComposeProject project,
      ComposeProject.Model model,
      String name,
      Path folder,
      Problems problems) {
    int before = problems.size();
    List<ComposeService> services =
        ComposeService.all(model.root(), ProjectFolder.of(project.file()));
    Members members = Members.of(services);
    var places = new ComposePlaces(project.file(), name);
    new ProjectRules(model.root(), places, problems).check(services, members);
    new AllowedProject(model.root()).report(places).forEach(problems::note);
    return problems.size() > before
        ? Optional.empty()
        : Optional.of(
            new EnvironmentDraft(project, model, services, members, folder).adoption(places));
  }
}
