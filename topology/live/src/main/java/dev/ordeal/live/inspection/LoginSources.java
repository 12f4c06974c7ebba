package dev.ordeal.live.inspection;

import dev.ordeal.live.inspection.FoundLogins.Source;
import dev.ordeal.live.network.Credentials;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the logins in one service, from where each program keeps them. */
record LoginSources(RunningService service, FoundLogins found) {
  private static final String USUAL_SUPERUSER = "postgres";

  /** The text before and after the word is that of the variable with the user, too. */
  private static final Pattern PASSWORD_VARIABLE =
      Pattern.compile("(\\w*?)(?:PASSWORD|PASSWD|PASS)(_\\w+)?");

  private static final Pattern ABOUT_PASSWORDS =
      Pattern.compile("ALLOW_EMPTY|ENABLE_|_(FILE|PATH|ENCRYPTION|METHOD|TYPE|LENGTH)$");

  private static final Pattern DATABASE_VARIABLE =
      Pattern.compile("(\\w+_)?(DB|DB_?NAME|DATABASE)|PGDATABASE");

  /** The prefixes of the superuser's variables in the official image, Bitnami's and libpq. */
  private static final List<String> OF_SUPERUSER =
      List.of("POSTGRES_POSTGRES_", "POSTGRESQL_POSTGRES_", "POSTGRES_", "POSTGRESQL_", "PG");

  private static final Pattern URL =
      Pattern.compile("postgres(?:ql)?://([^\\s:/@]+)(?::([^\\s/@]*))?@[^\\s/]*(?:/([\\w.-]+))?");
  private static final Pattern KEYWORD =
      Pattern.compile("(\\w+)\\s*=\\s*(?:'((?:[^'\\\\]|\\\\.)*+)'|([^\\s']\\S*))");
  private static final Pattern PGPASS_FIELD = Pattern.compile("((?:[^:\\\\]|\\\\.)*+)(?::|$)");
  private static final Pattern PGBOUNCER_USER =
      Pattern.compile("(?m)^\\s*\"([^\"]+)\"\\s+\"((?:[^\"]|\"\")*+)\"");
  private static final Pattern HASH = Pattern.compile("md5\\p{XDigit}{32}|SCRAM-SHA-256\\$.*");

  void read() {
    List<RunningPostgres> servers = RunningPostgres.in(service);
    String systemUser =
        servers.stream().findFirst().flatMap(RunningPostgres::systemUser).orElse(USUAL_SUPERUSER);
    RunningPatroni.in(service).ifPresent(patroni -> patroni(patroni, systemUser));
    service.process("repmgrd").ifPresent(this::repmgr);
    service.process("pg_autoctl").ifPresent(this::autoFailover);
    service.process("pgbouncer").ifPresent(this::pgbouncer);
    service.process("pgpool").ifPresent(this::pgpool);
    RunningHaproxy.in(service).stream()
        .flatMap(haproxy -> haproxy.pages().stream())
        .flatMap(page -> page.logins().stream())
        .forEach(login -> found.addPassword(login.password()));
    if (!service.processes().isEmpty()) {
      // What an entry point has exported may differ from what it was given.
      for (RunningProcess process : service.processes()) {
        if (!process.program().contains(":")) {
          variables(service.environment(process), !servers.isEmpty());
        }
      }
      variables(service.variables(), !servers.isEmpty());
    }
    for (RunningPostgres server : servers) {
      found.add(Source.TRUST, new Credentials(systemUser, ""));
      found.add(Source.TRUST, new Credentials(USUAL_SUPERUSER, ""));
      Map<String, String> environment = service.environment(server.postmaster());
      Stream.of(
              Optional.ofNullable(environment.get("PGPASSFILE")),
              server.home().map(home -> home + "/.pgpass"))
          .flatMap(Optional::stream)
          .forEach(path -> passwordFile(server.postmaster(), path));
    }
  }

  private void patroni(RunningPatroni patroni, String systemUser) {
    found.add(Source.AGENT, patroni.superuser(systemUser));
    patroni.createdUsers().forEach(user -> found.add(Source.OTHER, user));
    patroni.passwords().forEach(found::addPassword);
    patroni.text("postgresql.database").ifPresent(found::addDatabase);
  }

  /** repmgr's user is normally a superuser. */
  private void repmgr(RunningProcess process) {
    String text =
        text(
            process,
            process.command().option("-f", "--config-file"),
            "repmgr.conf",
            "/etc/repmgr.conf");
    setting(text, "passfile").ifPresent(path -> passwordFile(process, path));
    setting(text, "conninfo").ifPresent(value -> connectionString(Source.IMAGE, value));
  }

  /** pg_auto_failover makes the server trust one user in one database. */
  private void autoFailover(RunningProcess process) {
    Map<String, String> environment = service.environment(process);
    String data =
        process.command().option("--pgdata").orElse(environment.getOrDefault("PGDATA", ""));
    String home =
        environment.getOrDefault(
            "XDG_CONFIG_HOME", environment.getOrDefault("HOME", "") + "/.config");
    String text = text(process, Optional.of(home + "/pg_autoctl/" + data + "/pg_autoctl.cfg"));
    setting(text, "username").ifPresent(user -> found.add(Source.TRUST, new Credentials(user, "")));
    setting(text, "dbname").ifPresent(found::addDatabase);
  }

  private void pgbouncer(RunningProcess process) {
    List<String> arguments = new ArrayList<>(process.command().arguments());
    process.command().option("-u", "--user").ifPresent(arguments::remove);
    String text =
        text(process, arguments.stream().filter(each -> !each.startsWith("-")).findFirst());
    String section = "";
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.startsWith("[")) {
        section = line;
      } else if (section.equals("[databases]") && line.matches("[^;#=]+=.*")) {
        String[] entry = line.split("=", 2);
        found.addDatabase(entry[0].strip().replace("\"", ""));
        connectionString(Source.OTHER, entry[1]);
      }
    }
    PGBOUNCER_USER
        .matcher(text(process, setting(text, "auth_file")))
        .results()
        .forEach(user -> poolerUser(user.group(1), user.group(2).replace("\"\"", "\"")));
  }

  private void pgpool(RunningProcess process) {
    List<String> paths = new ArrayList<>();
    process.command().option("-f", "--config-file").ifPresent(paths::add);
    Stream.of("/etc/pgpool2", "/etc/pgpool-II", "/usr/local/etc", "/etc")
        .forEach(folder -> paths.add(folder + "/pgpool.conf"));
    String path =
        paths.stream()
            .filter(each -> service.file(process, each).isPresent())
            .findFirst()
            .orElse("");
    String text = text(process, Optional.of(path));
    for (String check : List.of("sr_check", "health_check")) {
      setting(text, check + "_user")
          .ifPresent(user -> poolerUser(user, setting(text, check + "_password").orElse("")));
    }
    String name = setting(text, "pool_passwd").orElse("pool_passwd");
    String file = name.startsWith("/") ? name : path.substring(0, path.lastIndexOf('/') + 1) + name;
    text(process, Optional.of(file))
        .lines()
        .flatMap(line -> Credentials.parse(line).stream())
        .forEach(
            user -> poolerUser(user.user(), user.password().replaceFirst("^(TEXT|AES.*)", "")));
  }

  private void poolerUser(String user, String password) {
    if (password.isEmpty() || HASH.matcher(password).matches()) {
      found.addUser(user);
    } else {
      found.add(Source.OTHER, new Credentials(user, password));
    }
  }

  private void variables(Map<String, String> given, boolean ofServer) {
    SortedMap<String, String> variables = withFiles(given);
    variables.forEach((name, value) -> {
      Matcher password = PASSWORD_VARIABLE.matcher(name);
      if (password.matches() && !value.isEmpty() && !ABOUT_PASSWORDS.matcher(name).find()) {
        String prefix = password.group(1);
        String suffix = password.group(2) == null ? "" : password.group(2);
        boolean superuser =
            OF_SUPERUSER.contains(prefix) && List.of("", "_SUPERUSER").contains(suffix);
        String usual = superuser ? USUAL_SUPERUSER : prefix.equals("REPMGR_") ? "repmgr" : "";
        String user =
            Stream.of("USERNAME", "USER")
                .map(word -> variables.getOrDefault(prefix + word + suffix, ""))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(usual);
        found.add(
            superuser && ofServer ? Source.IMAGE : Source.OTHER, new Credentials(user, value));
      } else if (DATABASE_VARIABLE.matcher(name).matches()) {
        found.addDatabase(value);
      } else if (name.equals("POSTGRES_USER") && ofServer) {
        // The official image names its database after its superuser.
        found.add(Source.TRUST, new Credentials(value, ""));
        found.addDatabase(value);
      } else if (URL.matcher(value).find()) {
        connectionString(Source.OTHER, value);
      }
    });
  }

  /** Adds {@code NAME} for each {@code NAME_FILE} of a user, a password or a database. */
  private SortedMap<String, String> withFiles(Map<String, String> given) {
    SortedMap<String, String> variables = new TreeMap<>(given);
    given.forEach((name, path) -> {
      if (name.matches("\\w*(PASSWORD|PASS|USER|USERNAME|DB|DATABASE)_FILE")) {
        service
            .file(service.processes().getFirst(), path)
            .ifPresent(text ->
                variables.put(name.replaceFirst("_FILE$", ""), text.replaceFirst("\\n+$", "")));
      }
    });
    return variables;
  }

  /** A URL, or libpq's keywords and values. */
  private void connectionString(Source source, String text) {
    Map<String, String> values = new HashMap<>();
    Matcher url = URL.matcher(text);
    if (url.find()) {
      values.put("user", decoded(url.group(1)));
      values.put("password", url.group(2) == null ? "" : decoded(url.group(2)));
      values.put("dbname", url.group(3) == null ? "" : url.group(3));
    } else {
      KEYWORD
          .matcher(text)
          .results()
          .forEach(pair ->
              values.put(
                  pair.group(1), unescaped(pair.group(2) == null ? pair.group(3) : pair.group(2))));
    }
    found.add(
        source,
        new Credentials(values.getOrDefault("user", ""), values.getOrDefault("password", "")));
    found.addDatabase(values.getOrDefault("dbname", ""));
  }

  private static String decoded(String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return part;
    }
  }

  /** Lines of {@code host:port:database:user:password}. */
  private void passwordFile(RunningProcess process, String path) {
    for (String line : text(process, Optional.of(path)).lines().toList()) {
      List<String> fields =
          PGPASS_FIELD.matcher(line).results().map(field -> unescaped(field.group(1))).toList();
      if (fields.size() > 5 && !line.startsWith("#")) {
        String user = fields.get(3).equals("*") ? "" : fields.get(3);
        found.add(Source.OTHER, new Credentials(user, fields.get(4)));
        found.addDatabase(fields.get(2));
      }
    }
  }

  private static String unescaped(String text) {
    return text.replaceAll("\\\\(.)", "$1");
  }

  /** The last {@code name = value} in a configuration file, without quotes and comment. */
  private static Optional<String> setting(String text, String name) {
    return Pattern.compile(
            "(?m)^[ \\t]*" + name + "[ \\t]*=[ \\t]*(?:'((?:[^'\\n]|'')*+)'|([^#\\n]*))")
        .matcher(text)
        .results()
        .map(each ->
            each.group(1) == null ? each.group(2).strip() : each.group(1).replace("''", "'"))
        .reduce((_, last) -> last)
        .filter(value -> !value.isEmpty());
  }

  /** The first file that exists; empty text if none does. */
  private String text(RunningProcess process, Optional<String> given, String... defaults) {
    for (String path : given.map(List::of).orElse(List.of(defaults))) {
      Optional<String> text = service.file(process, path);
      if (text.isPresent()) {
        return text.get();
      }
    }
    return "";
  }
}
