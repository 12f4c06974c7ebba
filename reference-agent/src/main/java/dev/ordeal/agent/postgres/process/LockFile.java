package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.processes.ProcessStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The contents of {@code postmaster.pid} or of a socket's lock file; empty if unreadable. */
record LockFile(List<String> lines) {
  private static final long START_SECONDS = 3;

  static LockFile read(Path file) {
    try {
      return new LockFile(
          new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList());
    } catch (IOException e) {
      return new LockFile(List.of());
    }
  }

  /** Empty in single-user mode, which writes a negative number. */
  Optional<Long> pid() {
    return number(0);
  }

  /** Whichever process has the recorded number now. */
  Optional<ProcessStatus> process() {
    return pid().flatMap(ProcessStatus::of);
  }

  boolean isOf(Path dataDirectory) {
    return line(1).equals(Optional.of(dataDirectory.toAbsolutePath().normalize().toString()));
  }

  /** Whether {@code process} started at the recorded time. */
  boolean hasStartOf(ProcessStatus process) {
    return process
        .handle()
        .flatMap(handle -> handle.info().startInstant())
        .flatMap(start -> number(2).map(recorded -> Math.abs(recorded - start.getEpochSecond())))
        .filter(difference -> difference <= START_SECONDS)
        .isPresent();
  }

  Optional<String> socketDirectory() {
    return line(4);
  }

  /** One of starting, ready, standby and stopping. */
  Optional<String> status() {
    return line(7);
  }

  private Optional<Long> number(int index) {
    return line(index).filter(text -> text.matches("[0-9]{1,18}")).map(Long::valueOf);
  }

  private Optional<String> line(int index) {
    return lines.stream().skip(index).findFirst().map(String::strip);
  }
}
