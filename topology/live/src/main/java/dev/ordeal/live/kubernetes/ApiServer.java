package dev.ordeal.live.kubernetes;

import com.google.common.base.Throwables;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.live.kubernetes.Patience.Call;
import dev.ordeal.world.DurationText;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.internal.CertUtils;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The API server of a cluster, with the user's kubeconfig. Its calls throw {@link
 * KubernetesClientException}.
 */
final class ApiServer implements AutoCloseable {
  static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  final KubernetesClient client;

  /** With the context that is used. */
  final ClusterAddress address;

  /**
   * @throws UnsupportedProject if there is no such context
   */
  ApiServer(ClusterAddress wanted) {
    Config config;
    try {
      config = Config.autoConfigure(wanted.context().orElse(null));
    } catch (KubernetesClientException | JacksonException | IllegalArgumentException e) {
      throw new UnsupportedProject(
          "could not read the kubeconfig; check it with `kubectl config view`");
    }
    Optional<String> context =
        Optional.ofNullable(config.getCurrentContext()).map(named -> named.getName());
    // The library would fall back to the current context, or to a default address.
    if (wanted.context().isPresent() && !context.equals(wanted.context())) {
      throw new UnsupportedProject(
          "the kubeconfig has no context `%s`; check KUBECONFIG, and `kubectl config get-contexts`"
              .formatted(wanted.context().get()));
    }
    if (context.isEmpty() && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
      throw new UnsupportedProject(
          "there is no current Kubernetes context; set KUBECONFIG, or write"
              + " kubernetes:CONTEXT/NAMESPACE/NAME");
    }
    config.setNamespace(wanted.namespace());
    config.setRequestRetryBackoffLimit(3);
    try {
      chooseKeyAlgorithm(config);
      client = new KubernetesClientBuilder().withConfig(config).build();
    } catch (KubernetesClientException | IOException | CertificateException e) {
      throw new UnsupportedProject(
          "could not use the certificates of the kubeconfig: "
              + Throwables.getRootCause(e).getMessage());
    }
    address = new ClusterAddress(context, wanted.namespace(), wanted.name());
  }

  /** The library takes every key in PKCS #8 for one of RSA. */
  private static void chooseKeyAlgorithm(Config config) throws IOException, CertificateException {
    if (config.getClientCertData() != null || config.getClientCertFile() != null) {
      try (InputStream pem =
          CertUtils.getInputStreamFromDataOrFile(
              config.getClientCertData(), config.getClientCertFile())) {
        config.setClientKeyAlgo(
            CertificateFactory.getInstance("X.509")
                .generateCertificate(pem)
                .getPublicKey()
                .getAlgorithm());
      }
    }
  }

  /** Turns a failure of the API server into an {@link IOException} with one line. */
  static <T> T checked(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (KubernetesClientException e) {
      throw new IOException(reason(e), e);
    } catch (UnsupportedProject e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The same where a failure ends the command before anything has changed. */
  static <T> T orRefuse(Call<T> call) {
    try {
      return checked(call);
    } catch (IOException e) {
      throw new UnsupportedProject(String.valueOf(e.getMessage()));
    }
  }

  static String reason(KubernetesClientException error) {
    String text =
        error.getStatus() == null || error.getStatus().getMessage() == null
            ? "could not reach the API server: " + Throwables.getRootCause(error)
            : "the API server answered: " + error.getStatus().getMessage();
    return text.lines().findFirst().orElse("");
  }

  PodResource pod(String name) {
    return client.pods().withName(name);
  }

  /** The pod, unless it is gone or another one has its name by now. */
  Optional<Pod> samePod(String name, String uid) {
    return Optional.ofNullable(pod(name).get())
        .filter(pod -> pod.getMetadata().getUid().equals(uid));
  }

  /** An object as JSON, in which absent fields need no tests for null. */
  JsonNode json(Object object) {
    return JsonMapper.shared().readTree(client.getKubernetesSerialization().asJson(object));
  }

  /** A merge patch that sets the field at {@code path}; null removes it. */
  static String patch(@Nullable Object value, String... path) {
    Object nested = value;
    for (String key : List.of(path).reversed()) {
      nested = Collections.singletonMap(key, nested);
    }
    return JsonMapper.shared().writeValueAsString(nested);
  }

  /** What a command has printed, on both streams. */
  record Output(int status, String text) {
    /**
     * @throws IOException with its last line, unless it has succeeded
     */
    String ofSuccess() throws IOException {
      if (status != 0) {
        throw new IOException(
            "its command ended with status %d: %.300s".formatted(status, lastLine()));
      }
      return text;
    }

    String lastLine() {
      return text.strip().replaceFirst("(?s).*\n", "");
    }
  }

  /** Runs a command in a container. */
  Output exec(String pod, String container, Duration limit, List<String> command)
      throws IOException {
    var output = new ByteArrayOutputStream();
    try (ExecWatch watch =
        pod(pod)
            .inContainer(container)
            .writingOutput(output)
            .writingError(output)
            .exec(command.toArray(String[]::new))) {
      int status =
          Objects.requireNonNullElse(
              watch.exitCode().get(limit.toMillis(), TimeUnit.MILLISECONDS), -1);
      return new Output(status, output.toString(StandardCharsets.UTF_8));
    } catch (ExecutionException e) {
      throw new IOException(
          "could not run a command in %s: %s"
              .formatted(pod, Throwables.getRootCause(e).getMessage()),
          e);
    } catch (TimeoutException e) {
      throw new IOException(
          "a command in %s did not end within %s".formatted(pod, DurationText.of(limit)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Calls {@code listener} with each version of the objects, beginning with the present ones. */
  static <T extends HasMetadata> SharedIndexInformer<T> follow(
      Informable<T> objects, BiConsumer<T, Boolean> listener) {
    return objects.inform(
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(T object) {
            listener.accept(object, true);
          }

          @Override
          public void onUpdate(T before, T object) {
            if (!before.getMetadata().getUid().equals(object.getMetadata().getUid())) {
              listener.accept(before, false);
            }
            listener.accept(object, true);
          }

          @Override
          public void onDelete(T object, boolean isFinalStateUnknown) {
            listener.accept(object, false);
          }
        });
  }

  @Override
  public void close() {
    client.close();
  }
}
