package dev.ordeal.agent.etcd;

import com.google.common.net.UrlEscapers;
import dev.ordeal.agent.tls.OutgoingTls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/**
 * Looks for a cluster's keys in etcd's v2 API. They are invisible through the v3 API, so an agent
 * that started beside them would elect a second leader.
 */
final class Version2Keys {
  private static final int LIMIT_MILLIS = 3_000;
  private static final int LONGEST = 256 * 1024;
  private static final String HINT =
      "; move the whole cluster to the v3 API and rename section etcd to etcd3";

  private Version2Keys() {}

  /**
   * @return why the answer of this member is unknown; empty if the cluster has no such keys
   * @throws IOException if it has, or the member refuses to tell
   */
  static Optional<String> requireNone(URI member, EtcdSettings settings, String prefix)
      throws IOException {
    HttpURLConnection call = request(member, settings, prefix);
    int status;
    String body = "";
    try {
      status = call.getResponseCode();
      if (status == HttpURLConnection.HTTP_OK) {
        body = new String(call.getInputStream().readNBytes(LONGEST), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      return Optional.of(member + ": " + e.getMessage());
    } finally {
      call.disconnect();
    }
    return switch (status) {
      case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_NOT_FOUND -> {
        // Directories remain when their keys have been deleted.
        if (body.contains("\"value\"")) {
          throw new IOException(
              "cluster "
                  + prefix
                  + " has keys in etcd's v2 API, which this agent does not support"
                  + HINT);
        }
        yield Optional.empty();
      }
      case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
          throw new IOException(
              "could not check for keys in etcd's v2 API: permission denied" + HINT);
      default -> Optional.of(member + ": HTTP status " + status);
    };
  }

  private static HttpURLConnection request(URI member, EtcdSettings settings, String prefix)
      throws IOException {
    String path = UrlEscapers.urlFragmentEscaper().escape(prefix).replace("?", "%3F");
    URI address = URI.create(member + "/v2/keys" + path + "?recursive=true&quorum=true");
    var call = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
    if (call instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(
          OutgoingTls.of(
                  settings.certificate(),
                  settings.key(),
                  Optional.empty(),
                  settings.authority(),
                  false)
              .getSocketFactory());
    }
    settings
        .user()
        .map(user -> user + ":" + settings.password().orElse(""))
        .map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
        .ifPresent(login -> call.setRequestProperty("Authorization", "Basic " + login));
    call.setConnectTimeout(LIMIT_MILLIS);
    call.setReadTimeout(LIMIT_MILLIS);
    return call;
  }
}
