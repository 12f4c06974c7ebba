package dev.ordeal.live.discovery;

import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import java.util.Optional;
import java.util.regex.Pattern;

/** The version of a running HAProxy, on which its defaults depend. */
record HaproxyVersion(int major, int minor) {
  private static final String NUMBER = "(\\d{1,2})\\.(\\d{1,2})";
  private static final Pattern VARIABLE = Pattern.compile("^" + NUMBER);
  private static final Pattern DEBIAN =
      Pattern.compile("(?m)^Package: haproxy\\n(?:.+\\n){0,20}?Version: " + NUMBER);
  private static final Pattern ALPINE = Pattern.compile("(?m)^P:haproxy\\nV:" + NUMBER);

  /** From the variable of the official image, or else from the system's list of packages. */
  static Optional<HaproxyVersion> in(RunningService service, RunningProcess process) {
    return find(VARIABLE, Optional.ofNullable(service.variables().get("HAPROXY_VERSION")))
        .or(() -> find(DEBIAN, service.file(process, "/var/lib/dpkg/status")))
        .or(() -> find(ALPINE, service.file(process, "/lib/apk/db/installed")));
  }

  private static Optional<HaproxyVersion> find(Pattern pattern, Optional<String> text) {
    return text.flatMap(each -> pattern.matcher(each).results().findFirst())
        .map(found ->
            new HaproxyVersion(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
  }

  /** The algorithm of a backend without {@code balance}. */
  String defaultBalance() {
    return major < 3 || (major == 3 && minor < 3) ? "roundrobin" : "random";
  }
}
