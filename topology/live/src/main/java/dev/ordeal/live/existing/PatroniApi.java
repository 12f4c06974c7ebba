package dev.ordeal.live.existing;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.probes.AgentTimesProbe;
import dev.ordeal.live.probes.ReferenceAgent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads from the REST API of one Patroni. TLS files and the login come from the variables of
 * patronictl.
 */
public record PatroniApi(String url) {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final String VARIABLE = "PATRONI_CTL_";

  /**
   * @throws UnsupportedProject if it is no URL of HTTP
   */
  public PatroniApi {
    Matcher parts =
        Pattern.compile("(https?):/+(\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/.*)?")
            .matcher(url);
    if (!parts.matches()
        || WrittenAddress.parse(parts.group(2) + Objects.toString(parts.group(3), "")).isEmpty()) {
      throw new UnsupportedProject(
          "invalid URL of Patroni's REST API; write it like http://db1:8008");
    }
    url = parts.group(1) + "://" + parts.group(2) + Objects.toString(parts.group(3), ":8008");
  }

  static Optional<ApiLogin> login() {
    return variable("USERNAME").map(user -> new ApiLogin(user, variable("PASSWORD").orElse("")));
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(VARIABLE + name)).filter(value -> !value.isEmpty());
  }

  static boolean verifiesHosts() {
    return variable("INSECURE").filter(PatroniModes::isTrue).isEmpty();
  }

  static Optional<SSLContext> tls(String url) {
    if (!url.startsWith("https")) {
      return Optional.empty();
    }
    try {
      KeyStore authorities = KeyStore.getInstance("JKS");
      authorities.load(null, null);
      for (var each :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(
                      file("CACERT").orElse("").getBytes(StandardCharsets.UTF_8)))) {
        authorities.setCertificateEntry("authority" + authorities.size(), each);
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities.size() == 0 ? null : authorities);
      Optional<String> certificate = file("CERTFILE");
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new ClientTls(certificate, file("KEYFILE").or(() -> certificate)).keyManagers(),
          trust.getTrustManagers(),
          null);
      return Optional.of(context);
    } catch (IOException | GeneralSecurityException e) {
      throw new UnsupportedProject(
          "could not read the files of %sCACERT, CERTFILE and KEYFILE: %s".formatted(VARIABLE, e));
    }
  }

  private static Optional<String> file(String name) throws IOException {
    return variable(name).isEmpty()
        ? Optional.empty()
        : Optional.of(Files.readString(Path.of(variable(name).get())));
  }

  HttpService service() {
    return new HttpService(
        Endpoint.parse(url.replaceFirst(".*//", "")),
        ConnectionSecurity.NONE,
        tls(url),
        verifiesHosts());
  }

  /**
   * @param expected a key that the answer must have; blank for none
   * @throws UnsupportedProject if Patroni does not answer there
   */
  public JsonNode get(String path, String expected) {
    try {
      HttpService.Response response = response(path);
      // The body of an error could be taken for an empty configuration.
      if (response.status() != HttpURLConnection.HTTP_OK && !path.equals("/patroni")) {
        throw new IOException("the answer has status " + response.status());
      }
      JsonNode answer = JsonMapper.shared().readTree(response.body());
      if (answer.isObject() && (expected.isEmpty() || answer.has(expected))) {
        return answer;
      }
      throw new IOException("the answer is not Patroni's");
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      throw new UnsupportedProject(
          "could not read %s%s: %s"
              .formatted(
                  url,
                  path,
                  e instanceof JacksonException
                      ? "the answer is not JSON"
                      : e instanceof UnknownHostException ? "unknown host" : e.getMessage()));
    }
  }

  private HttpService.Response response(String path) throws IOException {
    HttpService service = service();
    return inTime(() -> service.get(path, LIMIT));
  }

  /** The limit of each read alone would not end an answer that goes on arriving. */
  private static HttpService.Response inTime(Callable<HttpService.Response> call)
      throws IOException {
    var request = new FutureTask<>(call);
    Thread.ofVirtual().start(request);
    try {
      return request.get(2 * LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("the answer did not end in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      request.cancel(true);
    }
  }

  /**
   * Checks that the agent would accept a switchover. It checks the login before it rejects this
   * empty request, which changes nothing.
   *
   * @throws UnsupportedProject if it refuses this client, or does not answer
   */
  void requireAccess(Optional<ApiLogin> login) {
    Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
    login.ifPresent(each ->
        headers.put("Authorization", new Credentials(each.user(), each.password()).basic()));
    HttpService service = service();
    int status;
    try {
      status = inTime(() -> service.send("POST", "/switchover", headers, "{}", LIMIT)).status();
    } catch (IOException e) {
      throw new UnsupportedProject(
          "could not check the login at %s: %s".formatted(url, e.getMessage()));
    }
    if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
      throw new UnsupportedProject(
          (login.isEmpty()
                      ? "%s requires a login for a switchover; set"
                      : "%s refuses the login; check")
                  .formatted(url)
              + " PATRONI_CTL_USERNAME and PATRONI_CTL_PASSWORD");
    }
    if (status == HttpURLConnection.HTTP_FORBIDDEN) {
      throw new UnsupportedProject(
          url
              + " refuses a switchover from this client; check `restapi.allowlist`, and"
              + " PATRONI_CTL_CERTFILE");
    }
  }

  Optional<AgentTimes> times(boolean isPatroni) {
    return new AgentTimesProbe(service(), isPatroni).read(LIMIT);
  }

  Optional<AgentTimes> configuredTimes(boolean isPatroni) {
    return new AgentTimesProbe(service(), isPatroni).configured(LIMIT);
  }

  /** Which agent answers there; empty if none does. */
  Optional<AgentPlan.Kind> agent() {
    try {
      HttpService.Response status = service().get("/patroni", LIMIT);
      return JsonMapper.shared().readTree(status.body()).has("patroni")
          ? Optional.of(
              ReferenceAgent.gave(status) ? AgentPlan.Kind.REFERENCE : AgentPlan.Kind.PATRONI)
          : Optional.empty();
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
