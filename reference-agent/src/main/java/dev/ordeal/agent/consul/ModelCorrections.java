package dev.ordeal.agent.consul;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.kiwiproject.consul.model.agent.ImmutableRegCheck;
import org.kiwiproject.consul.model.session.ImmutableSession;
import org.kiwiproject.consul.util.Jackson;

/** Makes the client library send two fields that its models cannot express. */
final class ModelCorrections {
  private ModelCorrections() {}

  /** Must be called before the first request. */
  static synchronized void apply() {
    Jackson.MAPPER.addMixIn(ImmutableSession.class, SessionFields.class);
    Jackson.MAPPER.addMixIn(ImmutableRegCheck.class, CheckFields.class);
  }

  /**
   * The library omits an empty list of checks. Consul then applies {@code serfHealth}, which ends
   * the session before its time to live when gossip declares the Consul agent failed.
   */
  interface SessionFields {
    @JsonInclude(JsonInclude.Include.ALWAYS)
    List<String> getChecks();
  }

  /**
   * The model has no TLS server name; the unused notes carry it. Absent fields are omitted, because
   * older versions of Consul reject those that they do not know.
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  interface CheckFields {
    @JsonProperty("TLSServerName")
    Optional<String> getNotes();
  }
}
