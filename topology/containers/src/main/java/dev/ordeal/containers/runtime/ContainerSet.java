package dev.ordeal.containers.runtime;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The containers of one environment, with their networks and volumes. */
public interface ContainerSet {
  /** The value of the containers' label and the prefix of their names. */
  String id();

  Addresses addresses();

  MemberContainer toxiproxy();

  /** Present if Ordeal has generated certificates and accounts for the members. */
  default Optional<Secrets> secrets() {
    return Optional.empty();
  }

  /** What the store's own client needs to log in, as environment variables. */
  default Map<String, String> storeClientVariables() {
    return Map.of();
  }

  /** The container of a node, a store member or a proxy. */
  MemberContainer member(NodeName name);

  /**
   * Called repeatedly while waiting for the members.
   *
   * @throws EnvironmentFailed if they are known to never become steady
   */
  default void checkStart() {}

  /** Adds the state of the containers to the {@code failure} of a start. */
  default EnvironmentFailed explained(EnvironmentFailed failure) {
    return failure;
  }

  /**
   * A container with nftables in the network namespace of a member that can hold the virtual
   * address, and has just started.
   */
  MemberContainer enterNetwork(NodeName member);

  /** The passwords of a user's project. */
  default List<String> passwords() {
    return List.of();
  }

  /** Called when the members have become steady. */
  default void syncDisks() {}

  /** Removes containers, volumes and networks. */
  void remove();
}
