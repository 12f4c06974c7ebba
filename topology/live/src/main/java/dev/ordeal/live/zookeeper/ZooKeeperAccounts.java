package dev.ordeal.live.zookeeper;

import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Manages ZooKeeper's ACLs. An account is the subject of a certificate, as in Patroni's {@code
 * set_acls}. The administrator is the servers' superuser, and needs no entry.
 */
record ZooKeeperAccounts(Znodes nodes) {
  private static final ACL READABLE = new ACL(Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE);

  /** The cluster may create its own node again, after {@code patronictl remove}. */
  void create(Secrets secrets) throws IOException {
    if (secrets.cluster().isUnlimited()) {
      return;
    }
    for (StoreAccount account : List.of(secrets.cluster(), secrets.otherCluster())) {
      nodes.create(root(account), new byte[0]);
      nodes.setAcl(root(account), List.of(entry(account, Perms.ALL)));
    }
    nodes.setAcl(
        Znodes.parent(root(secrets.cluster())),
        List.of(READABLE, entry(secrets.cluster(), Perms.CREATE)));
    nodes.setAcl("/", List.of(READABLE));
  }

  /**
   * The rights to create and delete a node belong to its parent, so they end for its siblings too.
   */
  void setWritable(StoreAccount account, String key, boolean writable) throws IOException {
    nodes.setAcl(
        root(account), List.of(entry(account, writable ? Perms.ALL : Perms.READ | Perms.WRITE)));
    nodes.setAcl(key, List.of(entry(account, writable ? Perms.ALL : Perms.READ)));
  }

  private static String root(StoreAccount account) {
    return Znodes.parent(account.prefix());
  }

  private static ACL entry(StoreAccount account, int permissions) {
    return new ACL(permissions, new Id("x509", account.subject()));
  }
}
