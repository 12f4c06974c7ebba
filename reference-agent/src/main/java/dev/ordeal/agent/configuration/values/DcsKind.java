package dev.ordeal.agent.configuration.values;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * How a kind of DCS is configured. Every key also has a variable, {@code PATRONI_SECTION_KEY}.
 *
 * @param names of its section; the first that is present is used
 * @param keys all keys, separated by blanks
 * @param addressKeys the keys that can give the address; one of them in the environment replaces
 *     all of them in the file
 * @param reader returns empty, with a problem noted, if the section is invalid
 */
public record DcsKind(
    List<String> names,
    String keys,
    List<String> addressKeys,
    Function<Section, Optional<? extends DcsSection>> reader) {}
