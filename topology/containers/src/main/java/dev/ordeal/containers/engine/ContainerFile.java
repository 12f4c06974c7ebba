package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * The content of a file in a container.
 *
 * @param owner the only user who may read it; empty if all may
 */
public record ContainerFile(String text, Optional<Integer> owner) {

  /**
   * Copies files into a container, running or not. The engine starts a process for each call.
   *
   * @param folder an existing folder above their paths; in a read-only container, a volume
   */
  static void copy(
      DockerClient client, String container, String folder, Map<String, ContainerFile> byPath) {
    var archive = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(archive)) {
      for (var file : byPath.entrySet()) {
        file.getValue().addTo(tar, file.getKey().substring(folder.length()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    client
        .copyArchiveToContainerCmd(container)
        .withRemotePath(folder)
        .withTarInputStream(new ByteArrayInputStream(archive.toByteArray()))
        .exec();
  }

  private void addTo(TarArchiveOutputStream tar, String name) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    var entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    entry.setMode(owner.isPresent() ? 0600 : 0644);
    entry.setUserId(owner.orElse(0));
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  @Override
  public String toString() {
    return "a file of " + text.length() + " characters";
  }
}
