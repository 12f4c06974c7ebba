package dev.ordeal.agent.policy.model;

import java.util.Locale;
import java.util.Set;

/** The configured {@code synchronous_commit}, in lower case. */
public record SynchronousCommitSetting(String level) {
  private static final Set<String> WITHOUT_STANDBYS = Set.of("off", "local", "false", "no", "0");

  public static SynchronousCommitSetting of(DynamicSettings settings) {
    String level = settings.postgresql().parameters().getOrDefault("synchronous_commit", "on");
    return new SynchronousCommitSetting(level.toLowerCase(Locale.ROOT));
  }

  public boolean waitsForStandbys() {
    return !WITHOUT_STANDBYS.contains(level);
  }
}
