package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import java.time.Duration;
import java.util.Optional;

/** A session that reports its timeouts and its answers to a {@link ConnectionBudget}. */
record BudgetedSession(Session session, ConnectionBudget budget) implements Session {
  private interface Call<T> {
    T run() throws SessionFailure;
  }

  private <T> T counted(Call<T> call) throws SessionFailure {
    try {
      T answer = call.run();
      budget.statementAnswered();
      return answer;
    } catch (SessionFailure failure) {
      if (failure.error().equals(ClientErrors.TIMEOUT)) {
        budget.statementTimedOut();
      }
      throw failure;
    }
  }

  @Override
  public Served append(String writer, long number, Duration limit) throws SessionFailure {
    return counted(() -> session.append(writer, number, limit));
  }

  @Override
  public Read readLatest(String writer, Duration limit) throws SessionFailure {
    return counted(() -> session.readLatest(writer, limit));
  }

  @Override
  public Read readRegister(String key, Duration limit) throws SessionFailure {
    return counted(() -> session.readRegister(key, limit));
  }

  @Override
  public Served writeRegister(String key, long value, Duration limit) throws SessionFailure {
    return counted(() -> session.writeRegister(key, value, limit));
  }

  @Override
  public Swapped compareAndSet(String key, long expected, long value, Duration limit)
      throws SessionFailure {
    return counted(() -> session.compareAndSet(key, expected, value, limit));
  }

  @Override
  public Optional<String> servedBy() {
    return session.servedBy();
  }

  @Override
  public void close() {
    session.close();
  }
}
