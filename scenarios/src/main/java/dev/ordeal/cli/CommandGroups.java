package dev.ordeal.cli;

import dev.ordeal.cli.commands.AdoptCommand;
import dev.ordeal.cli.commands.AssessCommand;
import dev.ordeal.cli.commands.CalibrateCommand;
import dev.ordeal.cli.commands.CertifyCommand;
import dev.ordeal.cli.commands.CompareCommand;
import dev.ordeal.cli.commands.CompletionCommand;
import dev.ordeal.cli.commands.DoctorCommand;
import dev.ordeal.cli.commands.DownCommand;
import dev.ordeal.cli.commands.ExploreCommand;
import dev.ordeal.cli.commands.FaultCommand;
import dev.ordeal.cli.commands.JudgeCommand;
import dev.ordeal.cli.commands.ListCommand;
import dev.ordeal.cli.commands.MergeCommand;
import dev.ordeal.cli.commands.ObserveCommand;
import dev.ordeal.cli.commands.ReplayCommand;
import dev.ordeal.cli.commands.ReportCommand;
import dev.ordeal.cli.commands.RunCommand;
import dev.ordeal.cli.commands.SchemaCommand;
import dev.ordeal.cli.commands.ShowCommand;
import dev.ordeal.cli.commands.SoakCommand;
import dev.ordeal.cli.commands.TrialsCommand;
import dev.ordeal.cli.commands.UndoCommand;
import dev.ordeal.cli.commands.UpCommand;
import dev.ordeal.cli.commands.ValidateCommand;
import dev.ordeal.cli.commands.VerifyCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;

/** The commands, in the groups that {@code --help} shows. */
final class CommandGroups {
  private record Group(String heading, List<Class<?>> commands) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Main commands",
              List.of(
                  RunCommand.class,
                  AssessCommand.class,
                  ObserveCommand.class,
                  CertifyCommand.class)),
          new Group("Test your own cluster", List.of(AdoptCommand.class, UndoCommand.class)),
          new Group(
              "Repeat and compare",
              List.of(TrialsCommand.class, CompareCommand.class, MergeCommand.class)),
          new Group(
              "Search for failures",
              List.of(
                  ExploreCommand.class,
                  ReplayCommand.class,
                  SoakCommand.class,
                  CalibrateCommand.class)),
          new Group(
              "Inject faults by hand",
              List.of(UpCommand.class, FaultCommand.class, DownCommand.class)),
          new Group(
              "Read results",
              List.of(
                  ShowCommand.class, JudgeCommand.class, ReportCommand.class, VerifyCommand.class)),
          new Group(
              "Other commands",
              List.of(
                  ListCommand.class,
                  ValidateCommand.class,
                  SchemaCommand.class,
                  DoctorCommand.class,
                  CompletionCommand.class,
                  HelpCommand.class)));

  private CommandGroups() {}

  static List<Class<?>> commands() {
    return GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
  }

  static String describe(Help help) {
    var text = new StringBuilder();
    for (Group group : GROUPS) {
      var members = new LinkedHashMap<>(help.subcommands());
      members
          .keySet()
          .retainAll(
              group.commands().stream()
                  .map(type -> Objects.requireNonNull(type.getAnnotation(Command.class)).name())
                  .toList());
      text.append(help.createHeading("%n%s:%n", group.heading())).append(help.commandList(members));
    }
    return text.toString();
  }
}
