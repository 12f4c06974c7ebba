package dev.ordeal.containers.runtime;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.application.ContainerScript;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.Database;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.live.application.SqlCommand;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.sessions.ClientAddresses;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Gives a user's applications and commands access to a running environment in containers. */
record UserAccess(EnvironmentPlan plan, ContainerSet containers, EnvironmentClients clients) {
  static Database database(EnvironmentPlan plan, Addresses addresses, Login login) {
    Function<Link, String> host =
        link ->
            (ClientAddresses.areSentOn(plan, link)
                    ? addresses.upstream(link)
                    : addresses.listen(link))
                .toString();
    Function<Sessions.Entry, List<String>> hosts =
        entry ->
            addresses
                .virtualEndpoint(plan, entry)
                .map(virtual -> List.of(virtual.toString()))
                .orElseGet(() -> entry.links(plan).stream().map(host).toList());
    return new Database(
        hosts.apply(new Sessions.Entry.Primary()),
        hosts.apply(new Sessions.Entry.Replicas()),
        plan.route() instanceof ClientRoute.Direct,
        new Sessions.Entry.Primary().database(plan).orElse(login.database()),
        login.user(),
        login.password());
  }

  /** Runs a query on the leader. */
  List<Long> numbers(String query, Duration limit) {
    NodeName leader =
        clients
            .probes()
            .cluster(limit)
            .leader()
            .orElseThrow(() -> new EnvironmentFailed("no node holds the leader key"));
    return SqlCommand.numbers(
        containers.addresses().of(leader, ServicePorts.POSTGRESQL), mightiest(), query, limit);
  }

  /**
   * A script needs no options for {@code psql} in a node, nor for the store's client in a member.
   */
  Command.Running start(Command command, NodeName member, Map<String, String> variables) {
    Login login = mightiest();
    if (command.language() == Command.Language.SQL) {
      return new SqlCommand(
          containers.addresses().of(member, ServicePorts.POSTGRESQL), login, command);
    }
    Map<String, String> all = new TreeMap<>(variables);
    if (plan.nodes().contains(member)) {
      int port = containers.addresses().of(member, ServicePorts.POSTGRESQL).port();
      all.putAll(
          Map.of(
              "PGHOST",
              "127.0.0.1",
              "PGPORT",
              "" + port,
              "PGUSER",
              login.user(),
              "PGPASSWORD",
              login.password(),
              "PGDATABASE",
              login.database()));
    }
    if (plan.store().members().contains(member)) {
      all.putAll(containers.storeClientVariables());
    }
    try {
      return new ContainerScript(containers.member(member), command, all);
    } catch (DockerException e) {
      throw new EnvironmentFailed(
          "could not run the command in "
              + member
              + ", which is "
              + containers.member(member).status(),
          e);
    }
  }

  /** Runs a script on a node, and stops it after {@code limit}. */
  Command.Result run(NodeName node, String script, Duration limit) {
    Command.Running running =
        start(
            new Command(
                Command.Language.SHELL, List.of(script), Optional.empty(), Optional.empty()),
            node,
            Map.of());
    return running
        .await(limit)
        .orElseGet(() -> Command.Result.none("timed out; " + running.stop()));
  }

  private Login mightiest() {
    Login login = clients.logins().superuser().orElse(clients.logins().probes());
    // In a copy, Ordeal's own sessions see only its schema; the user's need the usual search path.
    var properties = new TreeMap<>(login.properties());
    properties.remove(WorkloadTables.SCHEMA);
    return new Login(login.database(), login.user(), login.password(), properties);
  }
}
