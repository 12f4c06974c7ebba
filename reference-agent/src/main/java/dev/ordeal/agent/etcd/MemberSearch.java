package dev.ordeal.agent.etcd;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.world.World;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds all members of the etcd cluster from a configured member or domain, so that the others are
 * used when that member fails.
 */
final class MemberSearch {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  /** At startup the agent has to take care of its server first. */
  private static final Duration START_DELAY = Duration.ofSeconds(2);

  /** Operators rarely change the members. */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final EtcdSettings settings;
  private final ServiceRecords records;
  private final World world;
  private final Map<URI, Long> ids = new HashMap<>();
  private List<URI> configured;

  MemberSearch(EtcdSettings settings, ServiceRecords records, World world) {
    this.settings = settings;
    this.records = records;
    this.world = world;
    this.configured = settings.endpoints();
  }

  /** Repeats the search until {@code found} returns false. */
  void run(Supplier<List<EtcdMember>> current, Predicate<List<URI>> found) {
    if (!configured.isEmpty()) {
      world.sleep(START_DELAY);
    }
    while (true) {
      settings.domain().ifPresent(this::readRecords);
      if (!found.test(union(configured, addresses(current.get())))) {
        return;
      }
      Optional<List<URI>> all =
          settings.onlyEndpoints() ? Optional.of(configured) : query(current.get());
      if (all.isPresent() && !found.test(all.get())) {
        return;
      }
      world.sleep(all.filter(each -> !each.isEmpty()).isPresent() ? INTERVAL : RETRY_INTERVAL);
    }
  }

  private void readRecords(String domain) {
    List<URI> named = records.members(domain, settings.domainSuffix());
    if (!named.isEmpty()) {
      configured = named;
    }
  }

  /** The configured members and those that they report; empty if none answers. */
  private Optional<List<URI>> query(List<EtcdMember> members) {
    Optional<MemberList> reported = Optional.empty();
    Optional<URI> reporter = Optional.empty();
    for (EtcdMember member : members) {
      if (reported.isEmpty() || configured.contains(member.endpoint())) {
        try {
          MemberList list = member.members(LIMIT);
          ids.put(member.endpoint(), list.reporter());
          reported = Optional.of(list);
          reporter = Optional.of(member.endpoint());
        } catch (MemberFailure | RuntimeException e) {
          // The member does not answer; another one may.
        }
      }
    }
    if (reported.isEmpty() || reporter.isEmpty()) {
      return Optional.empty();
    }
    Set<Long> reached = new TreeSet<>();
    configured.forEach(endpoint -> Optional.ofNullable(ids.get(endpoint)).ifPresent(reached::add));
    return Optional.of(
        union(configured, reported.get().others(configured, reached, reporter.get())));
  }

  private static List<URI> addresses(List<EtcdMember> members) {
    return members.stream().map(EtcdMember::endpoint).toList();
  }

  private static List<URI> union(List<URI> first, List<URI> more) {
    Set<URI> all = new LinkedHashSet<>(first);
    all.addAll(more);
    return new ArrayList<>(all);
  }
}
