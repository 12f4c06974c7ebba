package dev.ordeal.live.application;

import dev.ordeal.environment.Database;
import dev.ordeal.live.network.Endpoint;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The environment variables that tell an application where its database is. */
public final class ConnectionVariables {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w+)}");

  private ConnectionVariables() {}

  /** Ordeal's variables and the user's, whose values may refer to Ordeal's. */
  public static Map<String, String> with(Map<String, String> own, Database database) {
    List<Endpoint> hosts = database.writeHosts().stream().map(Endpoint::parse).toList();
    Map<String, String> known = new TreeMap<>();
    known.put("JDBC_URL", database.jdbcUrl());
    known.put(
        "DATABASE_URL",
        database
            .libpqUrl()
            .replaceFirst(
                "@", ":" + URLEncoder.encode(database.password(), StandardCharsets.UTF_8) + "@"));
    known.put("PGHOST", hosts.stream().map(Endpoint::address).collect(Collectors.joining(",")));
    known.put(
        "PGPORT",
        hosts.stream().map(host -> String.valueOf(host.port())).collect(Collectors.joining(",")));
    known.put("PGDATABASE", database.name());
    known.put("PGUSER", database.user());
    known.put("PGPASSWORD", database.password());
    known.put("PGTARGETSESSIONATTRS", database.asksForRole() ? "read-write" : "any");
    Map<String, String> all = new TreeMap<>(known);
    own.forEach((name, value) ->
        all.put(
            name,
            REFERENCE
                .matcher(value)
                .replaceAll(found ->
                    Matcher.quoteReplacement(known.getOrDefault(found.group(1), found.group())))));
    return all;
  }
}
