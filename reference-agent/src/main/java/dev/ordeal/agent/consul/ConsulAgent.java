package dev.ordeal.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.json.Json;
import dev.ordeal.world.World;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.kiwiproject.consul.model.ConsulResponse;
import org.kiwiproject.consul.model.agent.ImmutableRegCheck;
import org.kiwiproject.consul.model.agent.ImmutableRegistration;
import org.kiwiproject.consul.model.agent.Registration;
import org.kiwiproject.consul.model.kv.ImmutableOperation;
import org.kiwiproject.consul.model.kv.TxResponse;
import org.kiwiproject.consul.model.kv.Value;
import org.kiwiproject.consul.model.session.ImmutableSession;
import org.kiwiproject.consul.model.session.Session;
import org.kiwiproject.consul.option.ConsistencyMode;
import org.kiwiproject.consul.option.ImmutableQueryOptions;
import org.kiwiproject.consul.option.ImmutableTransactionOptions;
import org.kiwiproject.consul.option.TransactionOptions;

/** A real Consul agent: translates between {@link ConsulApi} and the client library's models. */
public final class ConsulAgent implements ConsulApi {
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  private final ConsulConnection connection;
  private final String address;
  private final Optional<String> datacenter;

  /**
   * Connects at the first call.
   *
   * @throws IOException if a certificate, the key or the token is invalid
   */
  public ConsulAgent(World world, ConsulSection settings) throws IOException {
    this.connection = new ConsulConnection(world, settings);
    this.address = settings.address().toString();
    this.datacenter = settings.datacenter();
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public Listing list(String prefix, Consistency consistency, Duration limit) throws ConsulFailure {
    return list(prefix, query(consistency), limit);
  }

  @Override
  public Listing listAfter(
      String prefix, Consistency consistency, long index, Duration wait, Duration limit)
      throws ConsulFailure {
    return list(
        prefix, query(consistency).index(BigInteger.valueOf(index)).wait(text(wait)), limit);
  }

  private ImmutableQueryOptions.Builder query(Consistency consistency) {
    return ImmutableQueryOptions.builder()
        .datacenter(datacenter)
        .consistencyMode(
            switch (consistency) {
              case CONSISTENT -> ConsistencyMode.CONSISTENT;
              case DEFAULT -> ConsistencyMode.DEFAULT;
              case STALE -> ConsistencyMode.STALE;
            });
  }

  private Listing list(String prefix, ImmutableQueryOptions.Builder query, Duration limit)
      throws ConsulFailure {
    ConsulResponse<List<Value>> answer =
        connection.call(
            consul -> consul.keyValueClient().getConsulResponseWithValues(prefix, query.build()),
            limit);
    // Any HTTP server answers 404 here, as Consul does when there are no keys.
    if (answer.getIndex().signum() == 0) {
      throw ConsulFailure.answered(NOT_FOUND, "the answer has no X-Consul-Index header");
    }
    Map<String, Entry> entries = new TreeMap<>();
    for (Value each : Objects.requireNonNullElse(answer.getResponse(), List.<Value>of())) {
      entries.put(
          each.getKey().substring(prefix.length()),
          new Entry(
              each.getValueAsString(UTF_8).orElse(""),
              each.getModifyIndex(),
              each.getSession().filter(session -> !session.isEmpty())));
    }
    return new Listing(entries, answer.getIndex().longValue());
  }

  @Override
  public Outcome transact(List<Operation> operations, Duration limit) throws ConsulFailure {
    // The consistency applies to transactions without writes, which Consul treats as reads.
    TransactionOptions options =
        ImmutableTransactionOptions.builder()
            .datacenter(datacenter)
            .consistencyMode(ConsistencyMode.CONSISTENT)
            .build();
    ImmutableOperation[] sent =
        operations.stream().map(ConsulAgent::operation).toArray(ImmutableOperation[]::new);
    try {
      TxResponse answer =
          connection.call(
              consul -> consul.keyValueClient().performTransaction(options, sent).getResponse(),
              limit);
      return new Outcome.Applied(
          answer.results().stream()
              .flatMap(result -> result.values().stream())
              .mapToLong(Value::getModifyIndex)
              .max()
              .orElse(0));
    } catch (ConsulFailure e) {
      List<Failed> errors = e.hasStatus(CONFLICT) ? errors(e.getMessage()) : List.of();
      if (errors.isEmpty()) {
        throw e;
      }
      return new Outcome.RolledBack(errors);
    }
  }

  private static ImmutableOperation operation(Operation operation) {
    var builder = ImmutableOperation.builder().key(operation.key());
    return (switch (operation) {
          case Operation.CheckNotExists _ -> builder.verb("check-not-exists");
          case Operation.CheckIndex check ->
              builder.verb("check-index").index(BigInteger.valueOf(check.modifyIndex()));
          case Operation.CheckSession check ->
              builder.verb("check-session").session(check.session());
          case Operation.Put put -> builder.verb("set").value(put.value());
          case Operation.Lock lock ->
              builder.verb("lock").value(lock.value()).session(lock.session());
          case Operation.Delete _ -> builder.verb("delete");
        })
        .build();
  }

  private static List<Failed> errors(String body) {
    List<Failed> errors = new ArrayList<>();
    if (Json.object(body).orElse(Map.of()).get("Errors") instanceof List<?> listed) {
      for (Object each : listed) {
        if (each instanceof Map<?, ?> error && error.get("OpIndex") instanceof Integer index) {
          errors.add(new Failed(index, String.valueOf(error.get("What"))));
        }
      }
    }
    return errors;
  }

  @Override
  public String createSession(SessionRequest request, Duration limit) throws ConsulFailure {
    Session session =
        ImmutableSession.builder()
            .name(request.name())
            .ttl(text(request.timeToLive()))
            .lockDelay(text(request.lockDelay()))
            .checks(request.checks())
            .behavior("delete")
            .build();
    return connection.call(
        consul -> consul.sessionClient().createSession(session, datacenter.orElse(null)).getId(),
        limit);
  }

  @Override
  public boolean renewSession(String session, Duration limit) throws ConsulFailure {
    try {
      return connection.call(
          consul ->
              consul.sessionClient().renewSession(datacenter.orElse(null), session).isPresent(),
          limit);
    } catch (ConsulFailure e) {
      if (e.hasStatus(NOT_FOUND) && e.getMessage().startsWith("Session id")) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void register(Service service, Duration limit) throws ConsulFailure {
    HttpCheck check = service.check();
    Registration registration =
        ImmutableRegistration.builder()
            .id(service.id())
            .name(service.name())
            .address(service.address())
            .port(service.port())
            .tags(service.tags())
            .check(
                ImmutableRegCheck.builder()
                    .http(check.url())
                    .interval(check.interval())
                    .deregisterCriticalServiceAfter(text(check.deregisterAfter()))
                    // Sent as TLSServerName; see ModelCorrections.
                    .notes(check.tlsServerName())
                    .build())
            .build();
    connection.call(
        consul -> {
          consul.agentClient().register(registration);
          return true;
        },
        limit);
  }

  @Override
  public void deregister(String serviceId, Duration limit) throws ConsulFailure {
    try {
      connection.call(
          consul -> {
            consul.agentClient().deregister(serviceId);
            return true;
          },
          limit);
    } catch (ConsulFailure e) {
      // The status depends on Consul's version.
      if (!e.getMessage().startsWith("Unknown service")) {
        throw e;
      }
    }
  }

  private static String text(Duration duration) {
    long millis = duration.toMillis();
    return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
  }

  @Override
  public void close() {
    connection.close();
  }
}
