package dev.ordeal.live.existing;

import java.util.Optional;

/**
 * Where a member of a running cluster listens.
 *
 * @param postgresql {@code host:port}
 * @param restApi the URL of Patroni's, without a path
 */
public record MemberEndpoints(String postgresql, Optional<String> restApi) {}
