package dev.ordeal.containers.audit;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.machine.ExecAnswer;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** Reads the privileges of a running HAProxy from the kernel. */
public final class ProcessAudit {
  /**
   * A process lists only the mounts below its root, so one in a chroot lists none for the
   * container's root. Reading the link to its root would need the right to trace it.
   */
  private static final String SCRIPT =
      """
      for process in /proc/[0-9]*; do
        [[ $(<"$process/comm") == haproxy ]] || continue
        cat "$process/status"
        while read -r _ _ _ _ point _; do [[ $point != / ]] || echo "OwnRoot: 1"; done <"$process/mountinfo"
        while read -r _ _ _ _ point options _; do [[ $point != / ]] || echo "RootOptions: $options"; done </proc/self/mountinfo
        exit 0
      done 2>/dev/null
      exit 1
      """;

  private ProcessAudit() {}

  /** Records a note instead if the process cannot be inspected. */
  public static void run(MemberContainer proxy, Recorder recorder) {
    try {
      ExecAnswer answer = proxy.exec("root", Duration.ofSeconds(20), "bash", "-c", SCRIPT);
      recorder.record(parse(recorder.nowNs(), proxy.name().value(), answer.output()));
    } catch (DockerException | EnvironmentFailed | NoSuchElementException e) {
      recorder.record(
          new Event.Note(
              recorder.nowNs(),
              "could not inspect the process of " + proxy.name() + ": " + e.getMessage()));
    }
  }

  /**
   * @throws NoSuchElementException if a line is missing
   */
  static Event.ProxyProcess parse(long atNs, String proxy, String output) {
    Function<String, List<String>> field =
        name ->
            output
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .map(
                    line -> List.of(line.substring(name.length() + 1).strip().split("[\\s,]+", -1)))
                .orElseThrow(() -> new NoSuchElementException("the kernel reports no " + name));
    return new Event.ProxyProcess(
        atNs,
        proxy,
        field.apply("Uid").contains("0"),
        Long.parseUnsignedLong(field.apply("CapPrm").getFirst(), 16),
        field.apply("NoNewPrivs").contains("1"),
        !output.contains("OwnRoot:"),
        field.apply("RootOptions").contains("ro"),
        Integer.parseInt(field.apply("Threads").getFirst()));
  }
}
