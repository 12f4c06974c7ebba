package dev.ordeal.agent.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.postgresql.ssl.PGjdbcHostnameVerifier;

/** Compares a host name with those in a certificate. */
final class CertifiedNames {
  private static final Integer DNS_NAME = 2;

  private CertifiedNames() {}

  static void require(String host, X509Certificate certificate) throws CertificateException {
    var verifier = new PGjdbcHostnameVerifier();
    if (of(certificate).stream().noneMatch(name -> verifier.verifyHostName(host, name))) {
      throw new CertificateException("the certificate is not valid for host " + host);
    }
  }

  /** Its DNS names or, if there are none, its common name. */
  private static List<String> of(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> alternatives =
        Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
    List<String> names =
        alternatives.stream()
            .filter(each -> DNS_NAME.equals(each.get(0)))
            .map(each -> String.valueOf(each.get(1)))
            .toList();
    try {
      return !names.isEmpty()
          ? names
          : new LdapName(certificate.getSubjectX500Principal().getName())
              .getRdns().stream()
                  .filter(each -> each.getType().equalsIgnoreCase("CN"))
                  .map(each -> String.valueOf(each.getValue()))
                  .toList();
    } catch (InvalidNameException e) {
      throw new CertificateException("invalid subject in the certificate", e);
    }
  }
}
