package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import java.util.List;
import java.util.stream.Stream;

/**
 * Holds if the process of every proxy ran in a chroot on a read-only root file system, not as root,
 * without capabilities, and unable to gain privileges.
 *
 * <p>Inconclusive if a proxy's process was not inspected before and after the steps.
 */
public record ProxyIsolated() implements Check {
  @Override
  public String bound() {
    return "chroot, no privileges, read-only root";
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<String> proxies = run.evidence().run().proxies();
    if (proxies.isEmpty()) {
      findings.gap("The environment has no proxy");
    }
    for (String proxy : proxies) {
      List<Event.ProxyProcess> seen =
          run.evidence()
              .of(Event.ProxyProcess.class)
              .filter(each -> each.proxy().equals(proxy))
              .toList();
      if (seen.isEmpty()) {
        findings.gap("The process of " + proxy + " was not inspected");
      }
      findings.needFinal(seen);
      seen.stream()
          .filter(process -> !flaws(process).isEmpty())
          .findFirst()
          .ifPresent(process ->
              findings.violation(
                  proxy + " " + String.join(", ", flaws(process)),
                  List.of(proxy),
                  process.atNs(),
                  process.atNs()));
    }
    return findings.verdict(
        "Every proxy ran in a chroot on a read-only file system, without privileges");
  }

  private static List<String> flaws(Event.ProxyProcess process) {
    return Stream.of(
            process.isRoot() ? "runs as root" : "",
            process.capabilities() != 0 ? "has capabilities" : "",
            process.noNewPrivileges() ? "" : "may gain privileges",
            process.chroot() ? "" : "has no chroot",
            process.readOnlyRoot() ? "" : "has a writable root file system")
        .filter(flaw -> !flaw.isEmpty())
        .toList();
  }
}
