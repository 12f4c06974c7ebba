package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.ClusterForm;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.MemberNames;
import dev.ordeal.live.existing.DrillKeys;
import dev.ordeal.live.existing.DrillKeys.Permission;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The key {@code kubernetes} of an environment file. */
public final class KubernetesForm implements ClusterForm {
  private static final Shape<String> NAME = DrillKeys.matching(ClusterAddress.NAME, "shop-1");
  private static final Field<String> SECRET =
      Field.required("secret", NAME, "The name of the Secret.");
  private static final Field<String> KEY =
      Field.required("key", DrillKeys.matching("[\\w.-]+", "password"), "The key in it.");
  private static final Shape<JobSettings.SecretEntry> ENTRY =
      Form.of("a value of a Secret", SECRET, KEY)
          .map(values -> new JobSettings.SecretEntry(values.need(SECRET), values.need(KEY)));

  private static final Field<String> CONTEXT =
      Field.optional("context", Scalars.TEXT, "That of the kubeconfig. Default: the current one.");
  private static final Field<String> NAMESPACE =
      Field.required("namespace", NAME, "That of the cluster.");
  private static final Field<String> CLUSTER =
      Field.required(
          "cluster", NAME, "The name of the operator's resource, or of the StatefulSet.");
  private static final Field<List<String>> MEMBERS =
      Field.required(
          "members",
          Shapes.listOf("names", Scalars.TEXT)
              .that(
                  names ->
                      !names.isEmpty()
                          && names.stream().distinct().count() == names.size()
                          && MemberNames.ofServices(names).entrySet().stream()
                              .allMatch(name -> name.getKey().equals(name.getValue().value())),
                  "the members need distinct, valid names",
                  "list the pods, such as [shop-1, shop-2]"),
          "The names of its pods.");
  private static final Field<Boolean> REST_API =
      Field.optional(
          "rest-api",
          Scalars.SWITCH,
          "Whether Patroni's REST API is readable without TLS. Default: off.");
  private static final Field<JobSettings.SecretEntry> PASSWORD =
      Field.required("password-from", ENTRY, "The password of the user in `writes`.");
  private static final Field<JobSettings.SecretEntry> AUTHORITY =
      Field.optional("authority-from", ENTRY, "The certificate for `sslmode=verify-ca`.");
  private static final Field<String> IMAGE =
      Field.required(
          "image",
          DrillKeys.matching("\\w[\\w.:/@-]*", "registry.example.com/ordeal-job:2.0.0"),
          "The image of Ordeal's Job.");
  private static final Field<String> PULL_SECRET =
      Field.optional("pull-secret", NAME, "The Secret with which it is pulled.");
  private static final Field<SortedMap<String, String>> LABELS =
      Field.optional(
          "labels",
          Shapes.mapOf("labels", Scalars.TEXT),
          "Further labels of the Job's pod, such as network policies require.");
  private static final Field<String> OPERATOR =
      Field.optional(
          "operator",
          DrillKeys.matching(
              ClusterAddress.NAME + "/" + ClusterAddress.NAME,
              "cnpg-system/cnpg-controller-manager"),
          "The namespace and the name of the operator's Deployment.");
  private static final DrillKeys.Permissions FAULTS =
      new DrillKeys.Permissions(PodRisks.POSSIBLE, KubernetesForm::permission, PodRisks::of);

  private static final Field<Values> KUBERNETES =
      Field.optional(
          "kubernetes",
          Form.of(
              "`kubernetes`",
              CONTEXT,
              NAMESPACE,
              CLUSTER,
              DrillKeys.IDENTIFIER,
              MEMBERS,
              DrillKeys.WRITES,
              DrillKeys.READS,
              REST_API,
              PASSWORD,
              AUTHORITY,
              IMAGE,
              PULL_SECRET,
              LABELS,
              OPERATOR,
              DrillKeys.DEADLINE,
              DrillKeys.LIMIT,
              FAULTS.field),
          "A cluster that runs on Kubernetes.");

  @Override
  public Field<Values> section() {
    return KUBERNETES;
  }

  private static Shape<Permission> permission(DrillFault fault) {
    return switch (fault) {
      case ISOLATE -> Permission.commandsOr(fault, Permission.SWITCH);
      case POWER_OFF ->
          Permission.commandsOr(
              fault,
              Permission.SWITCH.that(
                  value -> !value.isGiven(),
                  "Kubernetes cannot switch a node off",
                  "write your own commands, as { run: ..., undo: ... }"));
      default -> Permission.SWITCH;
    };
  }

  @Override
  public KubernetesPlan plan(Values section) {
    return planOf(section);
  }

  static KubernetesPlan planOf(Values section) {
    return new KubernetesPlan(
        new ClusterAddress(section.get(CONTEXT), section.need(NAMESPACE), section.need(CLUSTER)),
        section.get(DrillKeys.IDENTIFIER),
        section.need(MEMBERS).stream().sorted().toList(),
        section.need(DrillKeys.WRITES),
        section.get(DrillKeys.READS),
        section.get(REST_API, false),
        !section.has(FAULTS.field),
        FAULTS.allowed(section));
  }

  static JobSettings settings(Path file, Values section) {
    return new JobSettings(
        file.toAbsolutePath().normalize(),
        section.need(IMAGE),
        section.get(PULL_SECRET),
        section.get(LABELS, new TreeMap<>()),
        section.need(PASSWORD),
        section.get(AUTHORITY),
        section.get(OPERATOR),
        FAULTS.own(section),
        section.get(DrillKeys.DEADLINE, DrillKeys.USUAL_DEADLINE),
        section.get(DrillKeys.LIMIT, DrillKeys.USUAL_LIMIT));
  }

  @Override
  public boolean isCommand(List<String> keys) {
    return FAULTS.isCommand(keys);
  }

  @Override
  public void check(Values section, Problems problems) {
    if (FAULTS.allowed(section).contains(DrillFault.STOP_OPERATOR) && !section.has(OPERATOR)) {
      problems.add(
          section.keyOf(FAULTS.field),
          "`stop-operator` needs `operator`",
          "add its Deployment as NAMESPACE/NAME, or switch the fault off");
    }
  }
}
