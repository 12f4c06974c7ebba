package dev.ordeal.contracts.postgres;

/**
 * The contract of an agent's PostgreSQL server. {@code SimulatedPostgresTest} and {@code
 * PostgresServerIT} run the same tests on a simulated and on a real server. It depends only on the
 * agent's classes, so that it can run in the agent's container.
 */
public interface PostgresContract
    extends ServerStateContract,
        ServerLifecycleContract,
        StreamingContract,
        PromotionContract,
        DivergenceContract,
        DelayedReplayContract,
        FrozenProcessContract,
        ArchiveContract,
        SynchronousContract,
        VotingContract,
        RecoveryConflictContract,
        SettingsContract {}
