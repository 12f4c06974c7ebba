package dev.ordeal.cli;

import dev.ordeal.assess.PlantedWeakness;
import java.util.stream.Stream;

class AssessReplicationIT extends RuleProofs {
  static Stream<PlantedWeakness> weaknesses() {
    return provable(name -> name.matches(OF_REPLICATION));
  }
}
