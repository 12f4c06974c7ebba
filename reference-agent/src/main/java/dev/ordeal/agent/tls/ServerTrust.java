package dev.ordeal.agent.tls;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Decides whether a client accepts a server's certificate. */
public final class ServerTrust extends X509ExtendedTrustManager {
  private @Nullable X509ExtendedTrustManager authorities;

  /**
   * @param authorities null for those of the JVM, which are read when the first certificate is
   *     checked: that takes a quarter of a second and 2 MB, which agents with plain HTTP do not
   *     need
   */
  private ServerTrust(@Nullable X509ExtendedTrustManager authorities) {
    this.authorities = authorities;
  }

  /** Accepts any certificate, for any host name. */
  public static TrustManager ofAnyServer() {
    return InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
  }

  /**
   * @param authorityFile absent for the authorities of the JVM
   * @param revocationLists if there are any, every issuer in a chain needs one
   * @throws IOException when a file cannot be read or has the wrong content
   */
  public static TrustManager of(Optional<Path> authorityFile, List<Path> revocationLists)
      throws IOException {
    if (authorityFile.isEmpty()) {
      return new ServerTrust(null);
    }
    try {
      TrustManager[] read =
          revocationLists.isEmpty()
              ? PemFiles.trustManagers(authorityFile)
              : RevocationLists.trustManagers(authorityFile.get(), revocationLists);
      return new ServerTrust((X509ExtendedTrustManager) read[0]);
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "could not load the CA certificates or revocation lists: " + e.getMessage(), e);
    }
  }

  private synchronized X509ExtendedTrustManager authorities() throws CertificateException {
    if (authorities == null) {
      try {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        authorities = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
      } catch (GeneralSecurityException e) {
        throw new CertificateException("could not read the CA certificates of the Java runtime", e);
      }
    }
    return authorities;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities().checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (socket instanceof SSLSocket secure && hasUnderscore(secure.getHandshakeSession())) {
      checkWithUnderscore(chain, type, secure.getHandshakeSession(), secure.getSSLParameters());
    } else {
      authorities().checkServerTrusted(chain, type, socket);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (hasUnderscore(engine.getHandshakeSession())) {
      checkWithUnderscore(chain, type, engine.getHandshakeSession(), engine.getSSLParameters());
    } else {
      authorities().checkServerTrusted(chain, type, engine);
    }
  }

  private static boolean hasUnderscore(@Nullable SSLSession session) {
    return session != null && String.valueOf(session.getPeerHost()).contains("_");
  }

  /**
   * The JDK rejects such a host whatever the certificate says; OpenSSL compares it like any other.
   */
  private void checkWithUnderscore(
      X509Certificate[] chain, String type, SSLSession session, SSLParameters parameters)
      throws CertificateException {
    checkServerTrusted(chain, type);
    String algorithm = parameters.getEndpointIdentificationAlgorithm();
    if (algorithm != null && !algorithm.isEmpty()) {
      CertifiedNames.require(session.getPeerHost(), chain[0]);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities().checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authorities().checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authorities().checkClientTrusted(chain, type, engine);
  }

  /** Empty: only servers send this list. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
