package io.yike.drills.drill;

import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.city.api.RequestObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The demo city of the last release, loaded from that release's own jars. It sends only requests that its release
/// knows, and then shows that a program written for that release keeps working after the upgrade.
///
/// The two releases share no classes, so methods are matched by name, and records by their components.
final class ReleasedClients implements Clients {

    private final Object city;

    /// @param folder a built checkout or an unpacked package of the release
    /// @param observer is notified of every request
    ReleasedClients(Path folder, StackAddresses addresses, long seed, RequestObserver observer) {
        try {
            var loader = new URLClassLoader(jars(folder), ClassLoader.getPlatformClassLoader());
            var constructor = Arrays.stream(
                            loader.loadClass(SyntheticCity.class.getName()).getConstructors())
                    .filter(each -> each.getParameterCount() == 4 && each.getParameterTypes()[3].isInterface())
                    .findFirst()
                    .orElseThrow();
            var types = constructor.getParameterTypes();
            city = constructor.newInstance(
                    convert(addresses, types[0]),
                    seed,
                    Clock.systemUTC(),
                    adapt(observer, RequestObserver.class, types[3]));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("the demo city in " + folder + " could not be loaded: " + failure, failure);
        }
    }

    @Override
    public String open() {
        var description = String.valueOf(call("load"));
        call("open");
        return description;
    }

    @Override
    public void stockUp() {
        call("stockUp");
    }

    @Override
    public void orderWhile(double ordersPerSecond, BooleanSupplier condition) {
        call("rushWhile", ordersPerSecond, condition);
    }

    @Override
    public void close() {
        call("close");
    }

    private @Nullable Object call(String name, Object... arguments) {
        try {
            return findMethod(city.getClass(), name, arguments.length)
                    .orElseThrow()
                    .invoke(city, arguments);
        } catch (InvocationTargetException failure) {
            throw new IllegalStateException("the last release's demo failed: " + failure.getCause(), failure);
        } catch (IllegalAccessException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static Optional<Method> findMethod(Class<?> type, String name, int parameterCount) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameterCount)
                .findFirst();
    }

    private static URL[] jars(Path folder) throws IOException {
        var jars = new ArrayList<URL>();
        try (var files = Files.newDirectoryStream(LastRelease.libraries(folder), "*.jar")) {
            for (var jar : files) {
                jars.add(jar.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }

    /// Copies one of our records into the release's record with the same components.
    private static Object convert(Record ours, Class<?> theirs) throws ReflectiveOperationException {
        var components = Objects.requireNonNull(theirs.getRecordComponents());
        List<Object> values = new ArrayList<>();
        for (var component : components) {
            var value = Objects.requireNonNull(
                    ours.getClass().getMethod(component.getName()).invoke(ours));
            values.add(value instanceof Record nested ? convert(nested, component.getType()) : value);
        }
        var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return theirs.getConstructor(types).newInstance(values.toArray());
    }

    /// Lets an object of our interface serve as the release's interface with the same methods.
    private static Object adapt(Object target, Class<?> ours, Class<?> theirs) {
        return Proxy.newProxyInstance(theirs.getClassLoader(), new Class<?>[] {theirs}, (_, method, arguments) -> {
            var own = findMethod(ours, method.getName(), method.getParameterCount())
                    .orElse(method);
            var result = own.invoke(target, arguments);
            return result != null && method.getReturnType().isInterface()
                    ? adapt(result, own.getReturnType(), method.getReturnType())
                    : result;
        });
    }
}
