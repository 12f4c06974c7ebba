package dev.ordeal.live.etcd;

import static dev.ordeal.live.etcd.EtcdClient.bytes;

import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.options.OptionsUtil;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Manages etcd's users. Each has one role of the same name. */
record EtcdAccounts(Auth auth, Duration limit) {
  /** Needs a client without a login: once that is refused, everything exists. */
  void create(Secrets secrets) throws IOException {
    try {
      for (StoreAccount account :
          List.of(secrets.administrator(), secrets.cluster(), secrets.otherCluster())) {
        ByteSequence name = bytes(account.login().user());
        awaitUnless("already exists", auth.roleAdd(name));
        awaitUnless("already exists", auth.userAdd(name, bytes(account.login().password())));
        await(auth.userGrantRole(name, name));
        grantPrefix(account, Permission.Type.READWRITE);
      }
      await(auth.authEnable());
    } catch (IOException e) {
      if (!says(e, "user name is empty")) {
        throw e;
      }
    }
  }

  /**
   * The ranges before and after the key stay writable throughout. A grant replaces only the first
   * permission that begins at the same key, so the range before it begins just after the prefix.
   */
  void setWritable(StoreAccount account, String key, boolean writable) throws IOException {
    if (!writable) {
      ByteSequence role = bytes(account.login().user());
      ByteSequence prefix = bytes(account.prefix());
      await(
          auth.roleGrantPermission(
              role, bytes(account.prefix() + "\0"), bytes(key), Permission.Type.READWRITE));
      await(
          auth.roleGrantPermission(
              role, bytes(key + "\0"), OptionsUtil.prefixEndOf(prefix), Permission.Type.READWRITE));
    }
    grantPrefix(account, writable ? Permission.Type.READWRITE : Permission.Type.READ);
  }

  private void grantPrefix(StoreAccount account, Permission.Type type) throws IOException {
    ByteSequence prefix = bytes(account.prefix());
    await(
        auth.roleGrantPermission(
            bytes(account.login().user()), prefix, OptionsUtil.prefixEndOf(prefix), type));
  }

  private void awaitUnless(String harmless, CompletableFuture<?> call) throws IOException {
    try {
      await(call);
    } catch (IOException e) {
      if (!says(e, harmless)) {
        throw e;
      }
    }
  }

  private void await(CompletableFuture<?> call) throws IOException {
    try {
      call.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Whether {@code error} or one of its causes contains {@code text}. */
  static boolean says(Throwable error, String text) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
        .anyMatch(each -> String.valueOf(each.getMessage()).contains(text));
  }
}
