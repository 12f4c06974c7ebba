package dev.ordeal.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** PostgreSQL servers of a user, with the login {@code app}, on the first of some test hosts. */
final class ObservedServers implements AutoCloseable {
  static final Duration LIMIT = Duration.ofMinutes(2);

  private final TestHosts hosts = new TestHosts();
  private final Path folder;

  ObservedServers(Path folder) throws Exception {
    this.folder = folder;
    hosts.start(1, "--entrypoint=tini", "ordeal/postgres:local", "sleep", "infinity");
    run(
        """
        initdb --no-sync --auth=trust -c listen_addresses='*' -c max_connections=30 -c shared_buffers=16MB -D /tmp/template
        echo 'host all app samenet trust' >>/tmp/template/pg_hba.conf
        postgres --single -D /tmp/template postgres <<<'create user app; create user other; grant create on schema public to app'
        """);
  }

  String run(String script) {
    return hosts.on(1, "postgres", script);
  }

  String sql(int port, String sql) {
    return run("psql -qAt -v ON_ERROR_STOP=1 -p %d postgres <<'END'\n%s\nEND".formatted(port, sql));
  }

  /** Starts a copy of the template, after a script has run in its data directory. */
  void start(int port, String preparation) {
    run(
        "cp -a /tmp/template /tmp/%1$d; cd /tmp/%1$d; echo port=%1$d >>postgresql.conf\n%2$s\npg_ctl -D . -l log start"
            .formatted(port, preparation));
  }

  String host() {
    return hosts.address(11);
  }

  String url(int port) {
    return "postgresql://app@%s:%d/postgres".formatted(host(), port);
  }

  CommandLineProcess ordeal(Map<String, String> variables, String... arguments) throws IOException {
    Map<String, String> all = new HashMap<>(variables);
    all.put("XDG_STATE_HOME", folder + "/state");
    return CommandLineProcess.start(folder, all, arguments);
  }

  @Override
  public void close() {
    hosts.close();
  }
}
