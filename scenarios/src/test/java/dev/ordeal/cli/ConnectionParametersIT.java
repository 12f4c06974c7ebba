package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.live.sessions.UrlRoute;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries connection strings and variables beside psql, on servers that ask for a plain password. */
@Tag("container")
@Tag("full")
class ConnectionParametersIT {
  private static final List<String> SERVERS =
      List.of("GOOD", "MISNAMED", "FOREIGN", "PLAIN", "STANDBY");
  private static final int FIRST_PORT = 5441;
  private static final String QUERY =
      "select inet_server_port() || ', TLS ' || ssl from pg_stat_ssl where pid = pg_backend_pid()";
  private static final String FILES =
      """
      mkdir -p /tmp/files/{trusting,revoking}/.postgresql; cd /tmp/files
      new() { name=$1; shift; openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=$name -keyout $name.key -out $name.crt "$@"; }
      new ca
      new GOOD -CA ca.crt -CAkey ca.key -addext subjectAltName=IP:HOST
      new MISNAMED -CA ca.crt -CAkey ca.key -addext subjectAltName=DNS:other.test
      new FOREIGN -addext subjectAltName=IP:HOST
      tee {trusting,revoking}/.postgresql/root.crt <ca.crt
      printf '[ca]\\ndefault_ca=ca\\ndatabase=index\\ndefault_md=sha256\\ncertificate=ca.crt\\nprivate_key=ca.key\\n' >ca.conf; touch index
      openssl ca -config ca.conf -revoke GOOD.crt
      openssl ca -config ca.conf -gencrl -crldays 2 -out revoking/.postgresql/root.crl
      printf '[shop]\\nport=5444\\n' >services
      echo 'HOST:5441:*:app:made\\:up' | tee pgpass open-pgpass; chmod 600 pgpass; chmod 644 open-pgpass
      postgres --single -D /tmp/template postgres <<<"alter user app password 'made:up'"
      sed -i 's/app samenet trust/app samenet password/' /tmp/template/pg_hba.conf
      echo log_connections=on >>/tmp/template/postgresql.conf
      """;

  @TempDir private static Path folder;
  private static ObservedServers servers;

  /**
   * @param server empty if the login failed
   * @param receivers the servers that were sent a password
   */
  private record Outcome(Optional<String> server, List<String> receivers) {}

  @BeforeAll
  static void start() throws Exception {
    servers = new ObservedServers(folder);
    servers.run(FILES.replace("HOST", servers.host()));
    for (String name : SERVERS) {
      servers.start(
          FIRST_PORT + SERVERS.indexOf(name),
          switch (name) {
            case "PLAIN" -> "";
            case "STANDBY" -> "touch standby.signal";
            default ->
                "cp /tmp/files/%1$s.crt server.crt; cp /tmp/files/%1$s.key server.key; echo ssl=on >>postgresql.conf"
                    .formatted(name);
          });
    }
    for (String line :
        servers.run("cd /tmp/files; find . -type f -printf '%p %M\\n'").lines().toList()) {
      String name = line.substring(0, line.indexOf(' '));
      Files.createDirectories(folder.resolve(name).getParent());
      Files.setPosixFilePermissions(
          Files.writeString(folder.resolve(name), servers.run("cat /tmp/files/" + name)),
          PosixFilePermissions.fromString(line.substring(name.length() + 2)));
    }
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          same | postgresql://app@HOST:GOOD/postgres |
          same | host=HOST port=PLAIN |
          same | host=HOST port=GOOD sslmode=disable |
          same | host=HOST port=GOOD sslmode=allow |
          same | host=HOST port=FOREIGN sslmode=require |
          same | host=HOST port=PLAIN sslmode=require |
          same | host=HOST port=GOOD sslmode=require sslrootcert=DIR/ca.crt |
          same | host=HOST port=FOREIGN sslmode=require sslrootcert=DIR/ca.crt |
          same | host=HOST port=MISNAMED sslmode=require sslrootcert=DIR/ca.crt |
          same | host=HOST port=FOREIGN sslmode=require sslrootcert=DIR/none |
          same | host=HOST port=FOREIGN sslmode=require | PGSSLROOTCERT=DIR/ca.crt
          same | host=HOST port=FOREIGN sslmode=require | HOME=DIR/trusting
          same | host=HOST port=GOOD sslmode=verify-full | HOME=DIR/trusting
          same | host=HOST port=PLAIN | HOME=DIR/trusting
          refused | host=HOST port=FOREIGN | HOME=DIR/trusting
          same | host=HOST port=MISNAMED sslmode=verify-ca sslrootcert=DIR/ca.crt |
          same | host=HOST port=MISNAMED sslmode=verify-full sslrootcert=DIR/ca.crt |
          same | host=HOST port=GOOD sslmode=verify-full |
          same | host=HOST port=GOOD sslrootcert=system |
          same | host=HOST port=GOOD sslrootcert=system sslmode=require |
          same | host=HOST port=GOOD sslmode=strict |
          same | host=HOST port=PLAIN | PGSSLMODE=require
          same | host=HOST port=PLAIN | PGREQUIRESSL=1
          same | host=HOST port=PLAIN sslmode=disable | PGSSLMODE=require
          same | postgresql://HOST:FOREIGN?ssl=true |
          same | postgresql://HOST:PLAIN?ssl=true |
          same | postgresql://HOST:GOOD?gssencmode=disable&connect_timeout=9 |
          same | host=HOST port=GOOD | PGGSSENCMODE=require
          same | host=HOST port=GOOD channel_binding=require |
          same | host=HOST port=GOOD | PGREQUIREAUTH=scram-sha-256
          same | host=HOST port=GOOD sslmode=require | HOME=DIR/revoking
          same | host=HOST port=GOOD sslmode=verify-ca sslrootcert=DIR/ca.crt | PGSSLCRL=DIR/revoking/.postgresql/root.crl
          refused | host=HOST port=GOOD | PGHOSTADDR=HOST
          refused | host=HOST | PGSERVICE=shop PGSERVICEFILE=DIR/services PGPORT=GOOD
          refused | host=HOST port=GOOD | PGSSLMINPROTOCOLVERSION=TLSv1.3
          refused | host=HOST port=GOOD sslrootcert= | PGSSLROOTCERT=DIR/ca.crt
          same | application_name=shop | PGHOST=HOST PGPORT=MISNAMED
          same | host=HOST,HOST port=STANDBY,GOOD |
          same | host=HOST,HOST port=STANDBY,GOOD target_session_attrs=read-write |
          same | host=HOST,HOST port=GOOD,STANDBY | PGTARGETSESSIONATTRS=standby
          same | host=HOST port=GOOD target_session_attrs=standby |
          same | host=HOST port=GOOD target_session_attrs=prefer-standby |
          same | host=HOST,HOST port=FOREIGN,GOOD sslmode=verify-ca sslrootcert=DIR/ca.crt |
          same | host=HOST,HOST port=MISNAMED,GOOD sslmode=verify-full sslrootcert=DIR/ca.crt |
          same | host=HOST,HOST port=PLAIN,GOOD password=wrong |
          same | host=HOST port=GOOD passfile=DIR/pgpass | PGPASSWORD=
          same | host=HOST,HOST port=PLAIN,GOOD | PGPASSWORD= PGPASSFILE=DIR/pgpass
          same | host=HOST port=GOOD | PGPASSWORD= PGPASSFILE=DIR/open-pgpass
          """)
  void the_result_is_that_of_psql_or_a_refusal_without_a_password(
      String expected, String url, String variables) {
    String settings =
        "PGUSER=app PGDATABASE=postgres PGPASSWORD=made:up HOME=DIR "
            + Objects.toString(variables, "");
    Optional<String> ofPsql =
        Optional.of(
                servers.run(
                    "env %s psql -XAtw '%s' -c \"%s\" 2>/dev/null || true"
                        .formatted(
                            filled(settings, "/tmp/files"), filled(url, "/tmp/files"), QUERY)))
            .filter(text -> !text.isEmpty());
    var psql = new Outcome(ofPsql, receivers());
    var ordeal =
        new Outcome(
            connect(filled(url, folder.toString()), filled(settings, folder.toString())),
            receivers());
    assertThat(ordeal)
        .isEqualTo(expected.equals("same") ? psql : new Outcome(Optional.empty(), List.of()));
  }

  private static Optional<String> connect(String url, String settings) {
    Map<String, String> variables = new HashMap<>();
    Stream.of(settings.strip().split(" ", -1))
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> variables.put(pair[0], pair[1]));
    try {
      return Optional.of(
          new UrlRoute(DatabaseUrl.parse(url), "", variables)
              .column(ObservedServers.LIMIT, QUERY)
              .getFirst());
    } catch (IllegalArgumentException | UnsupportedProject | SQLException refusal) {
      return Optional.empty();
    }
  }

  private static String filled(String text, String files) {
    String result = text.replaceAll("\\bHOST\\b", servers.host());
    for (String name : SERVERS) {
      result = result.replace(name, Integer.toString(FIRST_PORT + SERVERS.indexOf(name)));
    }
    return result.replace("=DIR", "=" + files);
  }

  /** Since the last call. */
  private static List<String> receivers() {
    return servers
        .run(
            "cd /tmp; grep -lE 'connection authenticated|password authentication failed|empty"
                + " password' 54*/log || true; truncate -s 0 54*/log")
        .lines()
        .toList();
  }
}
