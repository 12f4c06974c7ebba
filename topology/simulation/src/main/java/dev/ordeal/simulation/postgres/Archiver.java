package dev.ordeal.simulation.postgres;

/** The archiver process of a primary; it does nothing without {@code archive_mode}. */
record Archiver(SimulatedPostmaster postmaster, SimulatedDataDirectory data, ArchiveAccess access) {
  private static final long RETRY_NANOS = 1_000_000_000;

  /** Archives the history file of the current timeline, and tries again until that succeeds. */
  void archiveHistory() {
    Timelines timelines = data.timelines;
    if (!data.files().archives() || timelines.history().isEmpty()) {
      return;
    }
    int current = timelines.current();
    access.request(
        postmaster,
        reached ->
            reached.ifPresentOrElse(
                archive -> archive.put(current, timelines.historyFile(current)),
                () -> postmaster.after(RETRY_NANOS, this::archiveHistory)));
  }

  /**
   * Archives the last segment after the shutdown checkpoint. A command that fails is given up; one
   * that hangs keeps the server from ending.
   */
  void finish(Runnable then) {
    if (!data.files().archives()) {
      then.run();
      return;
    }
    data.awaitsArchiver = true;
    access.request(
        postmaster,
        _ -> {
          data.awaitsArchiver = false;
          then.run();
        });
  }
}
