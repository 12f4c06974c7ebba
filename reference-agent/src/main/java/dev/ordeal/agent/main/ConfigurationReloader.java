package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.TagRules;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.logging.AgentLogging;
import dev.ordeal.agent.policy.model.Tags;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The current local configuration of the agent. A reload applies tags, log, parameters, access to
 * the DCS and the REST listener; settings that cannot change while the agent runs keep their
 * values.
 */
final class ConfigurationReloader {
  private final Files files;
  private final AgentMessages log;
  private volatile LocalConfiguration configuration;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /** Reads the configuration again. */
  interface Files {
    LocalConfiguration read() throws BadConfiguration;
  }

  /** Receives each new configuration. */
  interface Listener {
    void take(LocalConfiguration fresh) throws IOException;
  }

  ConfigurationReloader(LocalConfiguration configuration, Files files, AgentMessages log) {
    this.configuration = configuration;
    this.files = files;
    this.log = log;
  }

  LocalConfiguration configuration() {
    return configuration;
  }

  /** The tags of this node as published. */
  Tags tags() {
    return new Tags(TagRules.published(configuration.tags()));
  }

  /** Adds a listener; one that fails does not hold up the others. */
  void onChange(Listener listener) {
    listeners.add(listener);
  }

  /**
   * An invalid configuration changes nothing. Each signal and request has its own thread; reloads
   * run one at a time, so that an earlier one cannot overwrite a later one.
   */
  synchronized void reload() {
    LocalConfiguration fresh;
    try {
      fresh = files.read();
    } catch (BadConfiguration e) {
      e.lines().forEach(log::error);
      return;
    }
    if (!fresh.scope().equals(configuration.scope())
        || !fresh.name().equals(configuration.name())) {
      log.error(
          "configuration not reloaded: changing scope or name requires a restart of the agent");
      return;
    }
    if (!fresh.dcs().kind().equals(configuration.dcs().kind())) {
      log.error(
          "configuration not reloaded: changing the kind of DCS requires a restart of the agent");
      return;
    }
    configuration = fresh;
    AgentLogging.configure(fresh.log()).forEach(log::warning);
    ConfigurationReader.warnings(fresh).forEach(log::warning);
    boolean complete = true;
    for (Listener listener : listeners) {
      complete &= apply(listener, fresh);
    }
    if (complete) {
      log.info("reloaded the configuration file");
    }
  }

  private boolean apply(Listener listener, LocalConfiguration fresh) {
    try {
      listener.take(fresh);
      return true;
    } catch (IOException | IllegalArgumentException e) {
      log.error(
          "could not apply the reloaded configuration: "
              + e.getMessage()
              + "; correct it and reload again");
      return false;
    }
  }
}
