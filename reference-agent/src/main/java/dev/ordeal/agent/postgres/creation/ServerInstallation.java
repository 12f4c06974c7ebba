package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.postgres.connection.LocalAddress;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.DataDirectory;

/**
 * What the creation of a data directory needs of the server on this machine, beyond its ports.
 *
 * @param work the session for changes
 */
public record ServerInstallation(
    ServerSettings settings,
    DataDirectory directory,
    LocalAddress address,
    LocalSession work,
    SlotCopies slotCopies) {}
