package dev.ordeal.engine;

import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * What all parts of a run share: where it takes place, where its events go, and the state derived
 * from them.
 */
record RunContext(
    World world,
    Environment environment,
    Recorder recorder,
    Masking masking,
    RunInterruption interruption,
    LeaderHistory leaders,
    WriteAcknowledgements acknowledgements,
    AnsweredOperations answered,
    SensorReadiness sensorReadiness,
    RecoverySigns recoverySigns,
    StandbyLag standbyLag) {
  /**
   * @param environment need not have started yet
   * @param evidence where events are written
   * @param listeners further receivers of events
   */
  static RunContext of(
      World world, Environment environment, Recorder evidence, List<Consumer<Event>> listeners) {
    return of(world, environment, evidence, listeners, List.of());
  }

  /** The same for a scenario that has {@code secrets} of its own. */
  static RunContext of(
      World world,
      Environment environment,
      Recorder evidence,
      List<Consumer<Event>> listeners,
      List<String> secrets) {
    var masking = new Masking(environment, secrets);
    var leaders = new LeaderHistory();
    var acknowledgements = new WriteAcknowledgements();
    var answered = new AnsweredOperations();
    var sensorReadiness = new SensorReadiness();
    var recoverySigns = new RecoverySigns();
    var standbyLag = new StandbyLag();
    var all = new ArrayList<Consumer<Event>>(listeners);
    all.addAll(
        List.of(acknowledgements, answered, sensorReadiness, leaders, recoverySigns, standbyLag));
    return new RunContext(
        world,
        environment,
        masking.before(new EventBroadcast(evidence, all)),
        masking,
        new RunInterruption(world),
        leaders,
        acknowledgements,
        answered,
        sensorReadiness,
        recoverySigns,
        standbyLag);
  }

  long nowNs() {
    return recorder.nowNs();
  }

  void note(String detail) {
    recorder.record(new Event.Note(recorder.nowNs(), detail));
  }

  void note(NotedFact fact) {
    recorder.record(new Event.Note(recorder.nowNs(), fact));
  }

  /** Records a prepared note with the present time. */
  void note(Event.Note note) {
    recorder.record(new Event.Note(recorder.nowNs(), note.words(), note.fact()));
  }
}
