package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.UnsupportedProject;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a cluster on Kubernetes.
 *
 * @param context empty for the current one of the kubeconfig
 */
public record ClusterAddress(Optional<String> context, String namespace, String name) {
  static final String NAME = "[a-z0-9]([a-z0-9.-]*[a-z0-9])?";
  private static final String SCHEME = "kubernetes:";

  /** The name of a context may contain slashes. */
  private static final Pattern TEXT =
      Pattern.compile(
          "%s/*(?:(?<context>.+)/)?(?<namespace>%s)/(?<name>%2$s)/?".formatted(SCHEME, NAME));

  /** Whether an argument is meant to be one. */
  public static boolean isMeant(String text) {
    return text.startsWith(SCHEME);
  }

  /**
   * @throws UnsupportedProject if it is invalid
   */
  public static ClusterAddress parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new UnsupportedProject(
          "invalid cluster `%s`; write kubernetes:NAMESPACE/NAME or kubernetes:CONTEXT/NAMESPACE/NAME"
              .formatted(text));
    }
    return new ClusterAddress(
        Optional.ofNullable(parts.group("context")), parts.group("namespace"), parts.group("name"));
  }

  /** As {@link #parse} reads it. */
  public String text() {
    return SCHEME + context.map(each -> each + "/").orElse("") + namespace + "/" + name;
  }
}
