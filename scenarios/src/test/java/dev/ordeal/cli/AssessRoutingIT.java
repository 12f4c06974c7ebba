package dev.ordeal.cli;

import dev.ordeal.assess.PlantedWeakness;
import java.util.stream.Stream;

class AssessRoutingIT extends AssessIT {
  static Stream<PlantedWeakness> weaknesses() {
    return provable(name -> !name.matches(OF_REPLICATION) && !name.matches(OF_RECOVERY));
  }
}
