package dev.ordeal.evidence;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** What an {@link Event.Note} states, if verdicts or reports depend on it. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
public sealed interface NotedFact {
  /** The text for readers. */
  String words();

  /**
   * A part of the user's system that the run leaves out.
   *
   * @param part a short noun phrase: {@code the virtual address 10.0.0.5}
   */
  record NotTested(String part) implements NotedFact {
    @Override
    public String words() {
      return "not tested: " + part;
    }
  }

  /**
   * A safety fact about which the run proves nothing, even if its evidence looks complete.
   *
   * @param reason a clause in lower case, without a period
   */
  record NotObservable(SafetyFact fact, String reason) implements NotedFact {
    @Override
    public String words() {
      return fact.title() + " cannot be observed: " + reason;
    }
  }

  /**
   * A setting whose effect the environment does not model.
   *
   * @param component the capability that it affects, such as {@code write-route}
   */
  record NotModeled(String component, String setting) implements NotedFact {
    @Override
    public String words() {
      return "not modeled (%s): %s".formatted(component, setting);
    }
  }

  /** A step without a target, which the scenario allows to be skipped. */
  record StepSkipped(String step, String reason) implements NotedFact {
    @Override
    public String words() {
      return "skipped `%s`: %s".formatted(step, reason);
    }
  }

  /** A standby that the start of the run found to restore WAL from an archive. */
  record ArchiveFed(String node) implements NotedFact {
    @Override
    public String words() {
      return node + " restores WAL from an archive instead of streaming it";
    }
  }

  /** The cluster was healthy, but its route let no write through, so no step was run. */
  record WritesDoNotPass() implements NotedFact {
    @Override
    public String words() {
      return "no step was run, since writes do not pass through the clients' route";
    }
  }

  /** The final healing stopped or undid a command that was no fault. */
  record CommandsUndone() implements NotedFact {
    @Override
    public String words() {
      return "undid the commands that were still in force";
    }
  }

  /** The final healing ended the background job {@code long-query}. */
  record LongQueriesEnded() implements NotedFact {
    public NotTested untested() {
      return new NotTested("long queries after the last step");
    }

    @Override
    public String words() {
      return untested().words();
    }
  }

  /** The application could not read back its writes. */
  record ReadBackFailed(String reason) implements NotedFact {
    @Override
    public String words() {
      return "the application's read-back failed: " + reason;
    }
  }

  /** A known secret remains in these parts of the run. */
  record SecretUnmasked(List<String> places) implements NotedFact {
    public SecretUnmasked {
      places = List.copyOf(places);
    }

    @Override
    public String words() {
      return "a secret could not be masked, and remains in %s; review the run before publishing it"
          .formatted(String.join(", ", places));
    }
  }
}
