package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.EffectivePostgresql;
import dev.ordeal.agent.configuration.KnownParameters;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.PreviousParameters;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.SettingsReader;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The effective settings of this node, read in every cycle. An invalid value changes nothing and is
 * logged only when it first appears.
 */
final class NodeSettings implements SettingsReader {
  private final Supplier<LocalConfiguration> local;
  private final Supplier<KnownParameters> known;
  private final Supplier<Optional<Map<String, Object>>> kept;
  private final ServerSettings server;
  private final AgentMessages log;
  private Optional<Read> last = Optional.empty();

  /**
   * @param local the current local configuration
   * @param known the parameters that the installed server accepts
   * @param kept the dynamic configuration in effect when the agent last ended
   * @param server kept up to date with the section {@code postgresql} of both configurations
   */
  NodeSettings(
      Supplier<LocalConfiguration> local,
      Supplier<KnownParameters> known,
      Supplier<Optional<Map<String, Object>>> kept,
      ServerSettings server,
      AgentMessages log) {
    this.local = local;
    this.known = known;
    this.kept = kept;
    this.server = server;
    this.log = log;
  }

  private record Input(
      Map<String, Object> configuration,
      boolean foreignMembers,
      LocalConfiguration local,
      KnownParameters known) {

    DynamicReader.Reading read(Map<String, Object> before, Map<String, Object> localSection) {
      return DynamicReader.read(
          configuration,
          before,
          local.withPostgresqlAsWritten(localSection),
          foreignMembers,
          known);
    }
  }

  /**
   * @param localSection the local section {@code postgresql} as applied
   */
  private record Read(
      Input input,
      DynamicReader.Reading reading,
      Map<String, Object> localSection,
      List<String> warnings) {}

  @Override
  public synchronized DynamicSettings read(
      Map<String, Object> configuration, boolean foreignMembers) {
    var input = new Input(configuration, foreignMembers, local.get(), known.get());
    if (last.filter(read -> read.input().equals(input)).isEmpty()) {
      List<String> reported = last.map(Read::warnings).orElse(List.of());
      List<String> warnings = new ArrayList<>();
      Map<String, Object> localSection =
          PreviousParameters.kept(
              input.local().postgresqlAsWritten(),
              last.map(Read::localSection).orElse(Map.of()),
              input.known(),
              warnings);
      DynamicReader.Reading reading = input.read(before(input), localSection);
      warnings.addAll(reading.warnings());
      warnings.addAll(applyToServer(reading.configuration(), input.local()));
      warnings.stream().filter(each -> !reported.contains(each)).forEach(log::warning);
      last = Optional.of(new Read(input, reading, localSection, warnings));
    }
    return last.orElseThrow().reading().settings();
  }

  /** Applies a reloaded local configuration now, so that the reload itself already uses it. */
  synchronized void reload() {
    last.map(Read::input).ifPresent(input -> read(input.configuration(), input.foreignMembers()));
  }

  private List<String> applyToServer(Map<String, Object> configuration, LocalConfiguration file) {
    return server
        .use(Wiring.server(file, EffectivePostgresql.section(configuration, file)))
        .stream()
        .map(name ->
            "changed setting in section postgresql not applied: "
                + name
                + "; set it in the local configuration and restart the agent")
        .toList();
  }

  @Override
  public synchronized Map<String, Object> taken(Map<String, Object> configuration) {
    return last.filter(read -> read.input().configuration().equals(configuration))
        .map(read -> read.reading().configuration())
        .orElse(configuration);
  }

  private Map<String, Object> before(Input input) {
    return last.map(read -> read.reading().configuration())
        .orElseGet(() ->
            new Input(
                    kept.get().orElse(Map.of()),
                    input.foreignMembers(),
                    input.local(),
                    input.known())
                .read(Map.of(), input.local().postgresqlAsWritten())
                .configuration());
  }
}
