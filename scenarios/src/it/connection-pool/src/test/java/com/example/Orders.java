package com.example;

import com.zaxxer.hikari.HikariDataSource;
import dev.ordeal.environment.Application;
import dev.ordeal.environment.Database;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

class Orders implements Application {
  private final HikariDataSource pool = new HikariDataSource();

  Orders(Database database, boolean hasTimeouts) throws SQLException {
    pool.setJdbcUrl(database.jdbcUrl());
    pool.setUsername(database.user());
    pool.setPassword(database.password());
    pool.setMaximumPoolSize(2);
    if (hasTimeouts) {
      pool.setConnectionTimeout(1000);
      pool.setValidationTimeout(500);
      pool.addDataSourceProperty("socketTimeout", "2");
      pool.addDataSourceProperty("connectTimeout", "1");
      pool.addDataSourceProperty("hostRecheckSeconds", "1");
    }
    execute("create table if not exists orders (number bigint)");
  }

  @Override
  public void call(long number) throws SQLException {
    // An order takes 25 ms, which keeps both connections in use.
    execute("insert into orders select " + number + " from pg_sleep(0.025)");
  }

  private void execute(String sql) throws SQLException {
    try (var connection = pool.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public Optional<List<Long>> readBack() throws SQLException {
    try (var connection = pool.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("select number from orders")) {
      List<Long> numbers = new ArrayList<>();
      while (rows.next()) {
        numbers.add(rows.getLong(1));
      }
      return Optional.of(numbers);
    }
  }

  @Override
  public void close() {
    pool.close();
  }
}
