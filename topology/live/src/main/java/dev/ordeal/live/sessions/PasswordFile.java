package dev.ordeal.live.sessions;

import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** libpq's password file. The JDBC driver's reader knows neither `passfile` nor the permissions. */
record PasswordFile(List<List<String>> lines) {
  private static final String FIELD = "((?:\\\\.|[^:\\\\])*)";
  private static final Pattern LINE =
      Pattern.compile(String.join(":", Collections.nCopies(5, FIELD)));

  /** As in libpq, a file that is unreadable, or open to other users, has no passwords. */
  static PasswordFile read(Path file) {
    try {
      if (!Files.isRegularFile(file)
          || !Set.of(
                  PosixFilePermission.OWNER_READ,
                  PosixFilePermission.OWNER_WRITE,
                  PosixFilePermission.OWNER_EXECUTE)
              .containsAll(Files.getPosixFilePermissions(file))) {
        return new PasswordFile(List.of());
      }
      return new PasswordFile(
          new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.startsWith("#"))
              .map(LINE::matcher)
              .filter(Matcher::lookingAt)
              .map(line -> IntStream.rangeClosed(1, 5).mapToObj(line::group).toList())
              .toList());
    } catch (IOException unreadable) {
      return new PasswordFile(List.of());
    }
  }

  Optional<String> password(Endpoint host, String database, String user) {
    List<String> wanted = List.of(host.address(), Integer.toString(host.port()), database, user);
    return lines.stream()
        .filter(line ->
            IntStream.range(0, wanted.size())
                .allMatch(
                    i -> line.get(i).equals("*") || unescaped(line.get(i)).equals(wanted.get(i))))
        .map(line -> unescaped(line.getLast()))
        .findFirst();
  }

  private static String unescaped(String field) {
    return field.replaceAll("\\\\(.)", "$1");
  }

  @Override
  public String toString() {
    return "a password file";
  }
}
