package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster with the advice, and what others may see of it. */
class PatchedCopyTest {
  @TempDir private Path folder;
  private Subject subject;

  @BeforeEach
  void writeFilesWithSecrets() throws IOException {
    PlantedWeakness.write(
        folder,
        "# seconds",
        "# made-up-1",
        "{ synchronous_commit:",
        "{ app.jwt: made-up-2, primary_conninfo: 'password=made-up-3', authentication_timeout: 9s,"
            + " archive_command: 'push made-up-4', synchronous_commit:",
        "  authentication:",
        "  callbacks: { on_stop: /bin/tell made-up-5 }\n  vault: made-up-6\n  authentication:",
        "etcd3:\n",
        "etcd3:\n  pasword: 7654321\n  proxy: http://a:made-up-7@b\n",
        "defaults\n",
        """
        userlist people
            user admin insecure-password made-up-8
        listen statistics
            mode http
            bind :7000
            stats auth admin:made-up-9
            acl known req.hdr(X-Caller) made-up-10
        defaults
        """,
        "option httpchk GET /primary",
        "option httpchk\n    http-check send meth GET uri /primary hdr X-Caller \"made-up-11 x\"",
        "11:5432 check",
        "11:5432 agent-send made-up-12 rise 3 check");
    subject = Subjects.of(folder, "patroni.yml", "haproxy.cfg");
  }

  private Patch patch(Setting... settings) {
    return new Patch(subject, List.of(settings));
  }

  @Test
  void the_change_for_people_has_no_secrets() {
    Patch patch =
        patch(
            Setting.dynamic("loop_wait", 1),
            Setting.dynamic("postgresql.parameters.synchronous_commit", "remote_apply"),
            Setting.rename("etcd3.pasword", "password"),
            Setting.AGENT_CHECK,
            Setting.server("rise", 1));
    assertThat(patch.shown().replace(folder + "/", ""))
        .isEqualTo(
            """
            patroni.yml:
            - etcd3.pasword: ...
            + etcd3.password: ...
            - bootstrap.dcs.loop_wait: 2
            + bootstrap.dcs.loop_wait: 1
            - bootstrap.dcs.postgresql.parameters.synchronous_commit: on
            + bootstrap.dcs.postgresql.parameters.synchronous_commit: remote_apply
            haproxy.cfg, listen primary:
            - option httpchk
            - http-check send meth GET uri /primary hdr ********
            - server db1 198.18.0.11:5432 ******** rise 3 check port 8008
            + option httpchk GET /primary
            + http-check expect status 200
            + server db1 198.18.0.11:5432 ******** rise 1 check port 8008
            """);
  }

  @Test
  void the_copy_that_is_kept_is_the_same_cluster_without_secrets() throws IOException {
    Patch patch = patch(Setting.dynamic("ttl", 25), Setting.server("fall", 2));
    Path kept = folder.resolve("kept");
    Path environment = PatchedCopy.write(patch, kept, folder.resolve("scratch")).environment();
    assertThat(Subjects.everythingIn(kept)).doesNotContain("made-up", "7654321");
    assertThat(folder.resolve("scratch")).doesNotExist();

    EnvironmentPlan plan = Drafts.read(environment, new Problems()).orElseThrow();
    EnvironmentPlan whole =
        patch.applied(folder.resolve("all"), new Problems()).orElseThrow().plan();
    assertThat(DynamicConfiguration.of(plan, Map.of()))
        .isEqualTo(DynamicConfiguration.of(whole, Map.of()));
    assertThat(plan.route().proxies().getFirst().imported().orElseThrow().model())
        .isEqualTo(whole.route().proxies().getFirst().imported().orElseThrow().model());
    assertThat(plan.route().proxies().getFirst().fall()).isEqualTo(2);
  }

  @Test
  void the_applied_subject_has_each_kind_of_setting() throws IOException {
    Subject after =
        patch(
                Setting.dynamic("ttl", 40),
                Setting.dynamic("ttl", 25),
                Setting.local("watchdog.mode", "required"),
                Setting.topology("proxy.count", 2))
            .applied(folder.resolve("scratch"), new Problems())
            .orElseThrow();
    assertThat(new ClusterSettings(after).dynamic("ttl")).hasValue("25");
    assertThat(after.files().getFirst().json("watchdog.mode").asString()).isEqualTo("required");
    assertThat(after.facts().proxies()).hasValue(2);
    assertThat(after.plan().proxyNames()).hasSize(2);
  }

  @Test
  void advice_that_no_copy_can_have_is_known_beforehand() throws IOException {
    Patch secondProxy = patch(Setting.topology("proxy.count", 2));
    assertThat(PatchedCopy.obstacle(secondProxy, true)).isPresent();
    assertThat(PatchedCopy.obstacle(secondProxy, false)).isEmpty();
    subject = Subjects.of(folder, "patroni.yml");
    assertThat(PatchedCopy.obstacle(patch(Setting.serverPort(5432)), false)).isPresent();
  }
}
