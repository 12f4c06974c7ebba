package dev.ordeal.contracts.dcs;

/**
 * The contract of an agent's store. The same tests run on a simulated and on a real etcd, ZooKeeper
 * and Consul.
 */
public interface DcsContract
    extends LeaderKeyContract,
        KeysContract,
        LeaseContract,
        CapabilityContract,
        WatchContract,
        OutageContract {}
