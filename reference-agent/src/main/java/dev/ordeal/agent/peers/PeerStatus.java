package dev.ordeal.agent.peers;

import dev.ordeal.agent.cycle.Addressee;
import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.RecordFormat;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Lsn;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses an agent's answer to {@code GET /patroni}. Pure. */
final class PeerStatus {
  private PeerStatus() {}

  /** Returns a silent answer if {@code body} is invalid, or is that of another member. */
  static PeerAnswer parse(Addressee member, String body) {
    String name = member.name();
    try {
      return Json.object(body)
          .filter(status -> member.mayBe(status.get("patroni")))
          .map(status -> answer(name, status))
          .orElseGet(() -> PeerAnswer.unreachable(name));
    } catch (ArithmeticException e) {
      return PeerAnswer.unreachable(name);
    }
  }

  private static PeerAnswer answer(String name, Map<String, Object> status) {
    Map<String, Object> wal = Coercion.map(status.get("xlog"));
    MemberRole role = MemberRole.parse(Coercion.text(status.get("role")));
    boolean primary = wal.containsKey("location") || role == MemberRole.PRIMARY;
    Optional<Lsn> position =
        number(wal, "location").or(() -> greater(wal, "received_location", "replayed_location"));
    return new PeerAnswer(
        name,
        true,
        primary,
        position,
        Coercion.whole(status.get("timeline")).map(Math::toIntExact),
        new Tags(Coercion.map(status.get("tags"))),
        Coercion.truth(status.get("watchdog_failed"), false),
        Coercion.truth(status.get("disk_full"), false),
        Coercion.truth(Coercion.map(status.get("impairment")).get("prevents_service"), false),
        number(wal, "received_location")
            .flatMap(received ->
                number(wal, "replayed_location")
                    .filter(replayed -> received.compareTo(replayed) > 0))
            .isPresent(),
        RecordFormat.read(Coercion.map(status.get(RecordFormat.FIELD))));
  }

  private static Optional<Lsn> greater(Map<String, Object> wal, String one, String other) {
    return Stream.concat(number(wal, one).stream(), number(wal, other).stream())
        .max(Lsn::compareTo);
  }

  /** Zero stands for an unknown position. */
  private static Optional<Lsn> number(Map<String, Object> wal, String field) {
    return Coercion.whole(wal.get(field)).filter(bytes -> bytes != 0).map(Lsn::new);
  }
}
