package dev.ordeal.live.kubernetes;

import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import java.util.List;
import java.util.Optional;

/**
 * A permission of Kubernetes' access control.
 *
 * @param resource with any subresource, as {@code pods/exec}
 * @param namespace blank for the whole cluster
 * @param name of the only object; blank for all
 */
record Right(String verb, String group, String resource, String namespace, String name) {
  /** For all objects in the cluster's namespace. */
  static Right of(ApiServer api, String verb, String group, String resource) {
    return new Right(verb, group, resource, api.address.namespace(), "");
  }

  /** To run a command in a pod. The WebSocket for that begins with a GET. */
  static List<Right> toExec(ApiServer api) {
    return List.of(of(api, "create", "", "pods/exec"), of(api, "get", "", "pods/exec"));
  }

  /** For the object that has the cluster's name. */
  Right onCluster(ApiServer api) {
    return new Right(verb, group, resource, namespace, api.address.name());
  }

  /** Why the user lacks it; empty if the user has it. */
  Optional<String> lack(ApiServer api) {
    String[] parts = resource.split("/", 2);
    boolean isAllowed =
        api.client
            .authorization()
            .v1()
            .selfSubjectAccessReview()
            .create(
                new SelfSubjectAccessReviewBuilder()
                    .withNewSpec()
                    .withNewResourceAttributes()
                    .withVerb(verb)
                    .withGroup(group)
                    .withResource(parts[0])
                    .withSubresource(parts.length > 1 ? parts[1] : "")
                    .withNamespace(namespace)
                    .withName(name)
                    .endResourceAttributes()
                    .endSpec()
                    .build())
            .getStatus()
            .getAllowed();
    return Optional.of(
            "you may not %s %s%s"
                .formatted(
                    verb, resource, namespace.isEmpty() ? "" : " in the namespace " + namespace))
        .filter(_ -> !isAllowed);
  }
}
