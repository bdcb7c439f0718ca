package io.yike.cli.oneprocess;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// What one service sees of the shared JVM: its own classes and resources, and only those shared libraries that
/// it has when it runs alone. Spring Boot configures whatever it finds on the class path, so a service must not
/// see the libraries of others.
///
/// The application class loader defines the libraries, so they are loaded and JIT-compiled once.
final class ServiceClassLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader shared = Objects.requireNonNull(ServiceClassLoader.class.getClassLoader());
    private final URLClassLoader own;
    private final Set<String> libraries = new HashSet<>();

    /// @param classPath the service's own classes, then its libraries
    ServiceClassLoader(String service, List<Path> classPath) throws IOException {
        // With only the JDK as parent, resources such as spring.factories come from this class path alone.
        super(service, urls(classPath), getPlatformClassLoader());
        own = new URLClassLoader(urls(classPath.subList(0, 1)), null);
        for (URL library : urls(classPath.subList(1, classPath.size()))) {
            libraries.add(library.getPath());
        }
    }

    /// The service that the current thread works for. A thread inherits its class loader from its creator.
    static Optional<String> currentService() {
        for (var loader = Thread.currentThread().getContextClassLoader(); loader != null; loader = loader.getParent()) {
            if (loader instanceof ServiceClassLoader) {
                return Optional.ofNullable(loader.getName());
            }
        }
        return Optional.empty();
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        if (own.findResource(file) != null) {
            return super.findClass(name);
        }
        Class<?> found = shared.loadClass(name);
        CodeSource source = found.getProtectionDomain().getCodeSource();
        URL library = source == null ? null : source.getLocation();
        // Also accepts a class that this service's libraries contain, because the shared loader may have found
        // it first in another service's library.
        if (library == null || libraries.contains(library.getPath()) || findResource(origin(file)) != null) {
            return found;
        }
        throw new ClassNotFoundException(name);
    }

    /// A subclass that Spring generates, such as `Orders$$SpringCGLIB$$0`, has no file and belongs to its superclass.
    private static String origin(String file) {
        int generated = file.indexOf("$$");
        return generated < 0 ? file : file.substring(0, generated) + ".class";
    }

    private static URL[] urls(List<Path> paths) throws IOException {
        URL[] urls = new URL[paths.size()];
        for (int index = 0; index < urls.length; index++) {
            urls[index] = paths.get(index).toRealPath().toUri().toURL();
        }
        return urls;
    }
}
