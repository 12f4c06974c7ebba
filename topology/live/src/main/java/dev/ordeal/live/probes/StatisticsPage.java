package dev.ordeal.live.probes;

import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;

/**
 * HAProxy's statistics page.
 *
 * @param uri as in {@code stats uri}
 */
record StatisticsPage(HttpService server, String uri, Optional<Credentials> login) {
  String statistics(Duration limit) throws IOException {
    // Kept connections would use up those that the proxy allows.
    String path = (uri.startsWith("/") ? "" : "/") + uri + ";csv";
    HttpService.Response answer = server.getAndClose(path, login, limit);
    if (answer.status() != HttpURLConnection.HTTP_OK) {
      throw new IOException(
          "the statistics page at %s answered with status %d"
              .formatted(server.endpoint(), answer.status()));
    }
    return answer.body();
  }
}
