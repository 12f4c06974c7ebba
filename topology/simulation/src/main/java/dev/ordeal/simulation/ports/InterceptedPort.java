package dev.ordeal.simulation.ports;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates proxies of ports that intercept some of their methods. */
public final class InterceptedPort {
  private static final Object[] NONE = {};

  private static final ClassValue<Set<String>> METHODS =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> port) {
          return Arrays.stream(port.getMethods()).map(Method::getName).collect(Collectors.toSet());
        }
      };

  private InterceptedPort() {}

  /** The intercepted call. */
  public interface Invocation {
    @Nullable Object proceed();
  }

  /** Replaces or surrounds a call. */
  public interface Interceptor {
    @Nullable Object intercept(Object[] arguments, Invocation invocation);
  }

  /**
   * @param byMethod interceptors by method names
   * @throws IllegalArgumentException if the port lacks one of the methods
   */
  public static <T> T on(Class<T> port, T target, Map<String, Interceptor> byMethod) {
    if (!METHODS.get(port).containsAll(byMethod.keySet())) {
      throw new IllegalArgumentException(port + " lacks one of the methods " + byMethod.keySet());
    }
    Map<String, Interceptor> interceptors = new HashMap<>(byMethod);
    InvocationHandler handler =
        (proxy, method, passed) -> {
          Object[] arguments = passed == null ? NONE : passed;
          Interceptor interceptor = interceptors.get(method.getName());
          try {
            return interceptor == null
                ? call(method, target, arguments)
                : interceptor.intercept(arguments, () -> call(method, target, arguments));
          } catch (CheckedFailure e) {
            throw e.failure;
          }
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  /** What an interceptor throws so that the port's method throws {@code failure}. */
  static RuntimeException unchecked(Exception failure) {
    return failure instanceof RuntimeException thrown ? thrown : new CheckedFailure(failure);
  }

  private static @Nullable Object call(Method method, Object target, Object[] arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      if (e.getCause() instanceof Error cause) {
        throw cause;
      }
      throw new CheckedFailure(Objects.requireNonNull(e.getCause()));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(method + " cannot be called", e);
    }
  }

  /** Carries a checked exception of the port through an interceptor. */
  private static final class CheckedFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final Throwable failure;

    CheckedFailure(Throwable failure) {
      super(failure);
      this.failure = failure;
    }
  }
}
