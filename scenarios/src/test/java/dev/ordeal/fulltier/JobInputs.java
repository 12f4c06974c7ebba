package dev.ordeal.fulltier;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Tells whether a file can affect a job. It can, unless a rule here excludes that. */
final class JobInputs {
  private static final Pattern TEST_SOURCE =
      Pattern.compile("(?:topology/)?[\\w-]+/src/test/java/.*/([\\w-]+)\\.java");
  private static final Pattern CLASS_NAME = Pattern.compile("\\b[A-Z]\\w+");
  private static final Pattern MANUAL = Pattern.compile("docs/.*|[^/]*\\.md");
  private static final Pattern ONLY_FOR_THE_BUILD =
      Pattern.compile("(\\.github|scenarios/(benchmarks|found))/.*|\\.ci/full-tier\\.tsv");
  private static final String LIBRARY = "scenarios/library/";
  private static final String MODEL = "reference-agent/model/";

  /** The test sources by the name of their class, which several packages may have. */
  private final Map<String, List<String>> sources = new HashMap<>();

  private final Set<String> classesOfTopology = new HashSet<>();
  private final Map<String, Code> codeByClass = new HashMap<>();

  /** The test sources that a job can reach, and the names of classes in them. */
  private record Code(String text, Set<String> names) {}

  /**
   * @param files all files of the checkout, relative to {@code home}
   */
  JobInputs(Path home, List<String> files) throws IOException {
    for (String file : files) {
      var source = TEST_SOURCE.matcher(file);
      if (source.matches()) {
        sources
            .computeIfAbsent(source.group(1), _ -> new ArrayList<>())
            .add(Files.readString(home.resolve(file)));
        if (file.startsWith("topology/")) {
          classesOfTopology.add(source.group(1));
        }
      }
    }
  }

  boolean affects(String file, String job) {
    if (job.equals(ShardPlan.BUILD) || file.endsWith("pom.xml")) {
      return true;
    }
    var source = TEST_SOURCE.matcher(file);
    if (source.matches()) {
      return code(job).names().contains(source.group(1));
    }
    if (MANUAL.matcher(file).matches()) {
      return code(job).text().contains(file.substring(file.lastIndexOf('/') + 1));
    }
    if (file.startsWith(MODEL)) {
      return code(job).text().contains(MODEL);
    }
    if (ONLY_FOR_THE_BUILD.matcher(file).matches()) {
      return false;
    }
    if (ShardPlan.isLibraryRun(job)) {
      return affectsLibraryRun(file, job);
    }
    return !classesOfTopology.contains(job)
        || !(file.startsWith("scenarios/src/main/") || file.startsWith(LIBRARY));
  }

  private static boolean affectsLibraryRun(String file, String job) {
    if (file.startsWith(LIBRARY) && file.endsWith(".yaml")) {
      return job.startsWith(file.substring(LIBRARY.length()));
    }
    if (file.startsWith("reference-agent/")) {
      return job.startsWith("mixed/") || !job.endsWith(" under " + LibraryRun.PATRONI);
    }
    return !file.startsWith("topology/simulation/");
  }

  private Code code(String job) {
    return codeByClass.computeIfAbsent(
        ShardPlan.isLibraryRun(job) ? ShardPlan.LIBRARY_TEST : job, this::reachedFrom);
  }

  private Code reachedFrom(String test) {
    // JUnit loads the listener into every job.
    Set<String> names = new HashSet<>(List.of(test, "JobListener"));
    var open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      for (String text : sources.getOrDefault(open.remove(), List.of())) {
        CLASS_NAME
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .filter(names::add)
            .forEach(open::add);
      }
    }
    return new Code(
        names.stream()
            .flatMap(name -> sources.getOrDefault(name, List.of()).stream())
            .collect(joining()),
        names);
  }
}
