package dev.ordeal.live.discovery;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * An environment file with the nodes east and west, whose members have their names as addresses.
 */
final class Declared {
  private Declared() {}

  static DeclaredCluster cluster(Path folder, String keys, String proxy) {
    EnvironmentPlan plan = Copies.plan(folder, keys, "proxy: {name: " + proxy + "}");
    Addresses addresses =
        fake(
            Addresses.class,
            (_, _, arguments) ->
                new Endpoint(
                    arguments[0] instanceof Link link
                        ? link.destination()
                        : arguments[0].toString(),
                    5432));
    return new DeclaredCluster(plan, ComposePlan.of(plan), addresses);
  }

  static SurveyedServices admittingEveryAddress() {
    return fake(SurveyedServices.class, (_, _, arguments) -> ((Supplier<?>) arguments[2]).get());
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
