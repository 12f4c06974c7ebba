package dev.ordeal.agent.consul;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.consul.ConsulApi.HttpCheck;
import dev.ordeal.agent.consul.ConsulApi.Service;
import dev.ordeal.agent.policy.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The Consul service of a member, with Patroni's name, ID, tags and check. Pure. */
record MemberService(String scope, String member) {
  /** A DNS name has 253 characters, including {@code replica.} and {@code .service.consul}. */
  private static final int LONGEST_NAME = 230;

  private static final int POSTGRES_PORT = 5432;
  private static final List<String> ROLES = List.of("primary", "replica", "standby_leader");
  private static final Pattern URL = Pattern.compile("([a-z]+://[^/?]+).*");

  String id() {
    return scope + "/" + member;
  }

  /** The scope as a DNS label. */
  String name() {
    String name =
        scope
            .toLowerCase(Locale.ROOT)
            .codePoints()
            .mapToObj(MemberService::inName)
            .collect(Collectors.joining());
    return name.substring(0, Math.min(name.length(), LONGEST_NAME));
  }

  private static String inName(int character) {
    String text = Character.toString(character);
    if (text.matches("[a-z0-9-]")) {
      return text;
    }
    return ". _".contains(text) ? "-" : String.format(Locale.ROOT, "u%04d", character);
  }

  /**
   * The service for the value of a member key; empty unless the server runs as a primary, a replica
   * or a standby leader.
   *
   * @param timeToLive of the leader key
   */
  Optional<Service> of(
      Map<String, Object> value, ConsulSection.Service settings, Duration timeToLive) {
    String role = String.valueOf(value.get("role"));
    Matcher api = URL.matcher(String.valueOf(value.get("api_url")));

    if (!"running".equals(value.get("state")) || !ROLES.contains(role) || !api.matches()) {
      return Optional.empty();
    }
    String tag = role.replace('_', '-');
    List<String> tags = new ArrayList<>(settings.tags());
    tags.add(tag);
    if (role.equals("primary")) {
      tags.add("master");
    }
    var check =
        new HttpCheck(
            api.group(1) + "/" + tag,
            settings.checkInterval(),
            timeToLive.multipliedBy(5),
            settings.checkTlsServerName());
    return HostPort.of(String.valueOf(value.get("conn_url")))
        .map(at ->
            new Service(
                id(),
                name(),
                at.host(),
                at.port().orElse(POSTGRES_PORT),
                List.copyOf(tags),
                check));
  }
}
