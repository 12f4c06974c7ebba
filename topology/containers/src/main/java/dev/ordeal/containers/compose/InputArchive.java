package dev.ordeal.containers.compose;

import dev.ordeal.environment.compose.MountContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** A tar archive of mounted files, with their numeric owners and modes. */
final class InputArchive {
  private static final int PERMISSIONS = 07777;
  private static final int BUFFER_BYTES = 1 << 16;

  private final OutputStream out;
  private final TarArchiveOutputStream tar;

  InputArchive(OutputStream out) {
    this.out = out;
    tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
  }

  /**
   * @param name the path of the root of {@code content} in the archive
   */
  void add(String name, MountContent content) throws IOException {
    for (Path path : content.entries()) {
      try {
        add(Path.of(name).resolve(content.root().relativize(path)).toString(), path);
      } catch (NoSuchFileException e) {
        // The user's own project may be running, and has deleted it.
      }
    }
  }

  private void add(String name, Path path) throws IOException {
    Map<String, Object> attributes =
        Files.readAttributes(
            path,
            "unix:mode,uid,gid,size,lastModifiedTime,isDirectory,isSymbolicLink",
            LinkOption.NOFOLLOW_LINKS);
    if (Boolean.TRUE.equals(attributes.get("isDirectory"))) {
      tar.putArchiveEntry(entry(name + "/", TarConstants.LF_DIR, attributes));
    } else if (Boolean.TRUE.equals(attributes.get("isSymbolicLink"))) {
      TarArchiveEntry link = entry(name, TarConstants.LF_SYMLINK, attributes);
      link.setLinkName(Files.readSymbolicLink(path).toString());
      tar.putArchiveEntry(link);
    } else {
      try (InputStream in = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
        TarArchiveEntry file = entry(name, TarConstants.LF_NORMAL, attributes);
        file.setSize(number(attributes, "size").longValue());
        tar.putArchiveEntry(file);
        copy(in, file.getSize());
      }
    }
    tar.closeArchiveEntry();
  }

  private static TarArchiveEntry entry(String name, byte type, Map<String, Object> attributes) {
    var entry = new TarArchiveEntry(name, type);
    entry.setMode(number(attributes, "mode").intValue() & PERMISSIONS);
    entry.setUserId(Integer.toUnsignedLong(number(attributes, "uid").intValue()));
    entry.setGroupId(Integer.toUnsignedLong(number(attributes, "gid").intValue()));
    entry.setModTime((FileTime) Objects.requireNonNull(attributes.get("lastModifiedTime")));
    return entry;
  }

  private static Number number(Map<String, Object> attributes, String name) {
    return (Number) Objects.requireNonNull(attributes.get(name));
  }

  /** A file that shrinks meanwhile is padded with zeros, as tar does. */
  private void copy(InputStream in, long size) throws IOException {
    for (long left = size; left > 0; left -= BUFFER_BYTES) {
      byte[] block = new byte[(int) Math.min(left, BUFFER_BYTES)];
      in.readNBytes(block, 0, block.length);
      tar.write(block);
    }
  }

  /** Ends the archive, and leaves the stream open. */
  void finish() throws IOException {
    tar.finish();
    out.flush();
  }
}
