package dev.ordeal.agent.rest;

import dev.ordeal.agent.tls.CipherList;
import dev.ordeal.agent.tls.PemFiles;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/** TLS of the listener, for new connections. */
record ServerTls(
    SSLContext context, RestSettings.VerifyClient verifyClient, Optional<List<String>> ciphers) {

  /**
   * Reads the files.
   *
   * @throws IOException when a file cannot be read or has the wrong content
   */
  static ServerTls of(RestSettings.Tls tls) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          PemFiles.keyManagers(tls.certificateFile(), tls.keyFile(), tls.keyPassword()),
          PemFiles.trustManagers(tls.authorityFile()),
          null);
      List<String> supported = List.of(context.getSupportedSSLParameters().getCipherSuites());
      return new ServerTls(
          context,
          tls.verifyClient(),
          tls.ciphers().map(list -> CipherList.choose(list, supported)));
    } catch (IllegalArgumentException e) {
      throw new IOException("restapi.ciphers: " + e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "could not load restapi.certfile " + tls.certificateFile() + ": " + e.getMessage(), e);
    }
  }

  /** Wraps a connection in TLS; the handshake takes place at the first read. */
  SSLSocket over(Socket plain) throws IOException {
    var secure = (SSLSocket) context.getSocketFactory().createSocket(plain, null, true);
    ciphers.ifPresent(names -> secure.setEnabledCipherSuites(names.toArray(String[]::new)));
    switch (verifyClient) {
      case NONE -> secure.setNeedClientAuth(false);
      case OPTIONAL -> secure.setWantClientAuth(true);
      case REQUIRED -> secure.setNeedClientAuth(true);
    }
    return secure;
  }

  /** Whether the client presented a trusted certificate. */
  static boolean hasCertificate(Socket caller) {
    if (!(caller instanceof SSLSocket secure)) {
      return false;
    }
    try {
      return secure.getSession().getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }
}
