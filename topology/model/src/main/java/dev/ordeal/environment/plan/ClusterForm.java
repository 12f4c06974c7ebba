package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Values;
import java.util.List;

/**
 * The section of an environment file that declares one kind of {@link RunningCluster}. An
 * implementation is registered for {@link java.util.ServiceLoader}.
 */
public interface ClusterForm {

  /** The section's key at the top level of the file, and its form. */
  Field<Values> section();

  RunningCluster plan(Values section);

  /** Notes the problems that the form alone does not find. */
  void check(Values section, Problems problems);

  /** Whether this path of keys leads to a part of a command, which copies of the file omit. */
  boolean isCommand(List<String> keys);
}
