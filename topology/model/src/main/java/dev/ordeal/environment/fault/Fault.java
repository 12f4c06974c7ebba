package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import java.util.List;

/**
 * A fault with its targets resolved. Each kind is a record of its own, declared in {@link
 * FaultType}; containers and simulation each apply all of them, or do not compile.
 */
public sealed interface Fault {
  FaultType type();

  /** The names of its targets in the evidence, before it is applied. */
  List<String> targets();

  /** Its name in the scenario language. */
  default String yamlName() {
    return type().yamlName();
  }

  /** Acts on a PostgreSQL node. */
  sealed interface OnNode extends Fault
      permits PowerOff,
          FillDisk,
          Skew,
          PromoteServer,
          RevokeLease,
          CutArchive,
          SlowArchive,
          DisturbCalls,
          UserFault,
          CutDns,
          ForeignReceiver,
          ConfigureAgent,
          Drain,
          CutApi {
    NodeName node();

    @Override
    default List<String> targets() {
      return List.of(node().value());
    }
  }

  /** Acts on a whole member or on one of its processes. */
  sealed interface OnComponent extends Fault
      permits Kill,
          Stop,
          Restart,
          Pause,
          SlowDisk,
          ExpireCertificate,
          RotateCertificate,
          Wipe,
          BrokenDisk,
          LimitCpu,
          LimitMemory,
          ChangeAddress {
    Component component();

    @Override
    default List<String> targets() {
      return List.of(component().toString());
    }
  }

  /** Acts on links between members. */
  sealed interface OnLinks extends Fault permits Cut, Slow, Throttle, Reset, Slice {
    List<Link> links();

    @Override
    default List<String> targets() {
      return links().stream().map(Link::toString).toList();
    }
  }

  /** Exists only on Kubernetes. */
  sealed interface OnKubernetes extends Fault permits Drain, CutApi, StopOperator {}

  /** Acts on keys in the store. */
  sealed interface OnKeys extends Fault permits DeleteKeys, RevokeAccess, WriteKey, StoreSnapshot {}
}
