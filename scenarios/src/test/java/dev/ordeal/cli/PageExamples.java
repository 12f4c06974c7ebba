package dev.ordeal.cli;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The shell sessions in a page of the manual, and the files that they use.
 *
 * <p>A {@code console} block needs no containers; a {@code shell-session} block was recorded with
 * containers or a real cluster. In both, a command is one line that begins with {@code $}. Its exit
 * code is 0 unless {@code $ echo $?} follows. A {@code yaml} block that begins with a comment such
 * as {@code # lagging.yaml} is a file of that name.
 */
record PageExamples(String text) {
  private static final Pattern SESSION =
      Pattern.compile("(?ms)^```(console|shell-session)\n(.*?)^```$");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^\\$ (.+)\n((?:(?!\\$ ).*\n)*+)(?:\\$ echo \\$\\?\n(\\d+)\n)?");
  private static final Pattern FILE = Pattern.compile("(?ms)^```yaml\n(# (\\S+\\.yaml)\n.*?)^```$");

  /** Times, large counts and the elected node change with the agent's timing. */
  private static final Pattern MEASURED =
      Pattern.compile("\\d+\\.\\d+|\\d{2,}|(?<=node)\\d|\\d(?= m?s\\b)");

  /**
   * @param output what the page shows, in which a line {@code ...} stands for any lines
   */
  record Command(String line, String output, int exitCode, boolean needsCluster) {
    /** Whether the page shows {@code printed}, apart from measured values and alignment. */
    boolean shows(String printed) {
      String pattern =
          output
              .lines()
              .map(each -> each.equals("...") ? "(?s:.*\n)?" : Pattern.quote(normalized(each)))
              .collect(joining());
      return printed.lines().map(Command::normalized).collect(joining()).matches(pattern);
    }

    private static String normalized(String line) {
      String masked = MEASURED.matcher(line).replaceAll("N");
      return masked.strip().replaceAll(" +", " ").replaceAll("-{3,}", "---") + "\n";
    }
  }

  static PageExamples of(Path page) throws IOException {
    return new PageExamples(Files.readString(page));
  }

  List<Command> commands() {
    List<Command> found = new ArrayList<>();
    for (MatchResult session : SESSION.matcher(text).results().toList()) {
      boolean needsCluster = session.group(1).equals("shell-session");
      for (MatchResult command : COMMAND.matcher(session.group(2)).results().toList()) {
        int exitCode = command.group(3) == null ? 0 : Integer.parseInt(command.group(3));
        found.add(new Command(command.group(1), command.group(2), exitCode, needsCluster));
      }
    }
    return found;
  }

  void writeFiles(Path folder) throws IOException {
    for (MatchResult file : FILE.matcher(text).results().toList()) {
      Files.writeString(folder.resolve(file.group(2)), file.group(1));
    }
  }
}
