package dev.ordeal.containers.configuration;

import dev.ordeal.containers.engine.ContainerFile;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.security.CertificateAuthority;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;

/** The certificates of an environment, as files in its containers. */
public record CertificateFiles(Secrets secrets, List<NodeName> nodes) {
  private static final int POSTGRES_UID = 999;

  /** The same container with the authority's certificate and one of its own. */
  public MemberContainerPlan addedTo(MemberContainerPlan member, Addresses addresses) {
    return member
        .withFile(Secrets.AUTHORITY_FILE, secrets.authority())
        .withFile(
            Secrets.MEMBER_FILE,
            file(member.name(), secrets.issue(member.name(), addresses, Optional.empty())));
  }

  /** PostgreSQL refuses a key that other users can read. */
  public ContainerFile file(NodeName member, CertificateAuthority.Issued issued) {
    return new ContainerFile(
        issued.bundle(), Optional.of(POSTGRES_UID).filter(_ -> nodes.contains(member)));
  }
}
