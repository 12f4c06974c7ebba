package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.RecordFormat;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's {@link ClusterRecord} on disk.
 *
 * @param file outside the data directory, so that it outlasts a copy or a rewind
 * @param scope the record does not apply to another cluster that is made from the same disk
 */
public record RecordFile(Path file, String scope) {
  private static final Logger LOG = LoggerFactory.getLogger(RecordFile.class);

  public static RecordFile beside(Path data, String scope) {
    return new RecordFile(data.resolveSibling(data.getFileName() + ".cluster-record"), scope);
  }

  /**
   * Empty if there is none. Without a record, other members treat the node like one under Patroni.
   */
  public Optional<ClusterRecord> read() {
    try {
      return Optional.of(
              Json.object(Files.readString(file))
                  .orElseThrow(() -> new IOException("invalid JSON")))
          .filter(value -> scope.equals(value.get("scope")))
          .map(RecordFormat::read);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      LOG.warn(
          "could not read {}, so it is rebuilt from the DCS and the other members: {}",
          file,
          e.getMessage());
      return Optional.empty();
    }
  }

  public void write(ClusterRecord record) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("format", 1);
    value.put("scope", scope);
    value.putAll(RecordFormat.written(record));
    try {
      AtomicFile.write(file, Json.text(value));
    } catch (IOException e) {
      throw FileFailure.of("write " + file, e);
    }
  }
}
