package dev.ordeal.agent.configuration.values;

import java.util.Optional;

/** User name and password for HTTP Basic authentication. Its text form hides the password. */
public record BasicCredentials(String username, String password) {

  /** Empty unless both are given. */
  public static Optional<BasicCredentials> of(Section section) {
    Optional<String> username = section.text("username");
    Optional<String> password = section.text("password");
    if (username.isPresent() != password.isPresent()) {
      section.missing(
          username.isPresent() ? "password" : "username", "set both username and password");
    }
    return username.flatMap(name -> password.map(secret -> new BasicCredentials(name, secret)));
  }

  @Override
  public String toString() {
    return "BasicCredentials[" + username + "]";
  }
}
