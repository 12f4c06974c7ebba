package dev.ordeal.agent.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Checks a whole chain against certificate revocation lists in files, as libpq does. */
final class RevocationLists {
  private RevocationLists() {}

  /** Only self-signed authorities end a chain, so that an intermediate one can be revoked too. */
  static TrustManager[] trustManagers(Path authorityFile, List<Path> lists)
      throws IOException, GeneralSecurityException {
    Set<TrustAnchor> roots = new HashSet<>();
    List<Object> others = new ArrayList<>();
    for (Certificate each : PemFiles.certificates(authorityFile)) {
      if (each instanceof X509Certificate root
          && root.getSubjectX500Principal().equals(root.getIssuerX500Principal())) {
        roots.add(new TrustAnchor(root, null));
      } else {
        others.add(each);
      }
    }
    var reader = CertificateFactory.getInstance("X.509");
    for (Path list : lists) {
      for (PemBlock block : PemBlock.read(Files.readString(list))) {
        if (block.label().endsWith("CRL")) {
          others.add(reader.generateCRL(new ByteArrayInputStream(block.content())));
        }
      }
    }
    var parameters = new PKIXBuilderParameters(roots, new X509CertSelector());
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(others)));
    parameters.setRevocationEnabled(true);
    var managers = TrustManagerFactory.getInstance("PKIX");
    managers.init(new CertPathTrustManagerParameters(parameters));
    return managers.getTrustManagers();
  }
}
