package dev.ordeal.containers.faults;

import dev.ordeal.containers.configuration.CertificateFiles;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.ExpireCertificate;
import dev.ordeal.environment.fault.RotateCertificate;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.probes.RuntimeSocket;
import dev.ordeal.live.security.CertificateAuthority;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** Gives a member a new certificate and makes it load that, as an operator does. */
record CertificateReplacing(FaultContext context, Secrets secrets, NodeName member) {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration HEAL_LIMIT = Duration.ofSeconds(30);
  private static final String MEANS = "new certificate file, then a reload";

  /**
   * The agent reloads PostgreSQL too. A process that does not run reads the file when it starts.
   */
  private static final String RELOAD_NODE =
      "kill -HUP $(agent-pid) $(cat /run/ordeal/pooler.pid 2>/dev/null)";

  static AppliedFault expire(FaultContext context, ExpireCertificate fault)
      throws IOException, FaultUnavailable {
    var replacing =
        new CertificateReplacing(
            context, context.secrets().orElseThrow(), fault.component().host());
    // A certificate states whole seconds.
    Instant end =
        context.world().wallClock().plus(fault.in()).plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    BigInteger serial = replacing.install(Optional.of(end));
    return InjectedFault.lasting(
        context.world(),
        fault,
        MEANS,
        () ->
            InjectedFault.effectIf(
                replacing.presented().equals(serial),
                "it presents a certificate that expires at " + end),
        () -> {
          context.repeatUntilDone(HEAL_LIMIT, () -> replacing.install(Optional.empty()));
          return "a valid certificate is installed";
        });
  }

  static AppliedFault rotate(FaultContext context, RotateCertificate fault)
      throws IOException, FaultUnavailable {
    var replacing =
        new CertificateReplacing(
            context, context.secrets().orElseThrow(), fault.component().host());
    BigInteger serial = replacing.install(Optional.empty());
    return InjectedFault.momentary(
        context.world(),
        fault,
        MEANS,
        () ->
            InjectedFault.effectIf(
                replacing.presented().equals(serial), "it presents the new certificate"),
        "nothing to heal");
  }

  private BigInteger install(Optional<Instant> notAfter) throws IOException {
    CertificateAuthority.Issued issued = secrets.issue(member, context.addresses(), notAfter);
    MemberContainer container = context.machine(member);
    container.replace(
        Secrets.MEMBER_FILE,
        new CertificateFiles(secrets, context.plan().nodes()).file(member, issued));
    String status = container.status();
    if (status.equals("paused")) {
      throw new IOException(
          member + " is paused, and cannot load its certificate; resume it first");
    }
    if (status.equals("running")) {
      if (context.plan().nodes().contains(member)) {
        new NodeProcesses(container).run("bash", "-c", RELOAD_NODE);
      } else if (context.plan().proxyNames().contains(member)) {
        new RuntimeSocket(context.addresses().of(member))
            .setCertificate(Secrets.MEMBER_FILE, issued.bundle(), LIMIT);
      } else {
        LiveStores.of(context.plan().store().kind()).reloadCertificate(container);
      }
    }
    return issued.serial();
  }

  /** Uses a new context: a resumed session would report the certificate of its first handshake. */
  private BigInteger presented() throws IOException {
    EnvironmentPlan plan = context.plan();
    int port =
        plan.nodes().contains(member)
            ? ServicePorts.REST
            : plan.proxyNames().contains(member)
                ? ServicePorts.PROXY_STATISTICS
                : plan.store().kind().clientPort();
    try (var socket = (SSLSocket) secrets.harness().context().getSocketFactory().createSocket()) {
      socket.connect(context.addresses().of(member, port).socketAddress(), (int) LIMIT.toMillis());
      socket.setSoTimeout((int) LIMIT.toMillis());
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
    }
  }
}
