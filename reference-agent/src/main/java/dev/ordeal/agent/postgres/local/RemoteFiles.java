package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.postgres.slots.SlotCopies;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The data directory of another server, read with the functions that pg_rewind needs too. */
record RemoteFiles(Connection connection) implements SlotCopies.Source {
  private static final int CHUNK_BYTES = 1 << 20;

  @Override
  public List<String> list(String folder) throws SQLException {
    List<String> names = new ArrayList<>();
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT pg_catalog.pg_ls_dir(?, false, false)")) {
      statement.setString(1, folder);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          names.add(rows.getString(1));
        }
      }
    }
    return names;
  }

  @Override
  public boolean copy(String file, Path target) throws SQLException, IOException {
    try (PreparedStatement statement =
            connection.prepareStatement("SELECT pg_catalog.pg_read_binary_file(?, ?, ?, true)");
        OutputStream output = Files.newOutputStream(target)) {
      statement.setString(1, file);
      statement.setLong(3, CHUNK_BYTES);
      for (long offset = 0; ; offset += CHUNK_BYTES) {
        statement.setLong(2, offset);
        try (ResultSet row = statement.executeQuery()) {
          byte[] chunk = row.next() ? row.getBytes(1) : null;
          if (chunk == null) {
            return false;
          }
          output.write(chunk);
          if (chunk.length < CHUNK_BYTES) {
            return true;
          }
        }
      }
    }
  }
}
