package io.yike.cli.settings;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The properties and environment variables that one service reads. Spring ignores a misspelt property, so
/// `yike serve` checks against this catalogue first.
///
/// It is read from the service's own class path: its settings records, its `@Value` placeholders, its YAML
/// files, and the metadata that Spring's libraries ship.
public final class ServiceCatalog {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(YIKE_[A-Z0-9_]+)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(yike\\.[a-z0-9.-]+):([^}]*)}");
    private static final List<String> YAML_FILES =
            List.of("yike-kit.yaml", "yike-checkout-providers.yaml", "application.yaml");
    private static final String ANNOTATION = "ConfigurationProperties";

    private final SortedMap<String, Property> ownProperties = new TreeMap<>();
    private final Set<String> names = new HashSet<>();
    private final Set<String> maps = new HashSet<>();
    private final Map<String, String> configured = new TreeMap<>();
    private final Map<String, String> placeholders = new TreeMap<>();

    private ServiceCatalog() {}

    /// A component of a settings record.
    ///
    /// @param fallback the default, which may name a variable as `${YIKE_…:default}`
    public record Property(Class<?> record, String component, String fallback) {}

    public static ServiceCatalog of(List<Path> classPath) throws IOException {
        var catalog = new ServiceCatalog();
        var urls = new ArrayList<URL>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (String file : YAML_FILES) {
                catalog.addYaml(loader, file);
            }
            for (URL metadata : Collections.list(loader.getResources("META-INF/spring-configuration-metadata.json"))) {
                catalog.addMetadata(metadata);
            }
            for (Path entry : classPath) {
                catalog.addRecords(entry, loader);
            }
        } catch (ReflectiveOperationException e) {
            throw new IOException("the settings of a service cannot be listed", e);
        }
        return catalog;
    }

    /// Whether the service reads this property, in any spelling that Spring accepts.
    public boolean hasProperty(String name) {
        String plain = plain(name);
        return names.contains(plain) || maps.stream().anyMatch(plain::startsWith);
    }

    /// Whether the service reads this environment variable, by its name or as the environment form of a property.
    public boolean hasVariable(String name) {
        return hasProperty(name) || variables().contains(name);
    }

    /// The environment variables that the service's YAML files refer to.
    public Set<String> variables() {
        var variables = new HashSet<String>();
        configured
                .values()
                .forEach(value -> VARIABLE.matcher(value)
                        .results()
                        .forEach(found -> variables.add(String.valueOf(found.group(1)))));
        return variables;
    }

    /// The properties of Yike's own settings records, by name.
    public SortedMap<String, Property> properties() {
        return Collections.unmodifiableSortedMap(ownProperties);
    }

    /// The values of the service's YAML files and the defaults of its `@Value` placeholders, by property name.
    public SortedMap<String, String> defaults() {
        var defaults = new TreeMap<>(placeholders);
        defaults.putAll(configured);
        return defaults;
    }

    /// The name without case and separators: Spring binds `a.bC`, `a.b-c` and `A_B_C` alike.
    public static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private void addYaml(ClassLoader loader, String file) throws IOException {
        URL url = loader.getResource(file);
        if (url != null) {
            try (InputStream in = open(url)) {
                new Yaml().loadAll(in).forEach(document -> addYaml("", document));
            }
        }
    }

    private void addYaml(String name, Object value) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, inner) -> addYaml(name.isEmpty() ? String.valueOf(key) : name + "." + key, inner));
        } else {
            names.add(plain(name));
            configured.put(name, String.valueOf(value));
        }
    }

    private void addMetadata(URL url) throws IOException {
        try (InputStream in = open(url)) {
            for (JsonNode property : JsonMapper.shared().readTree(in).path("properties")) {
                boolean isMap = property.path("type").asString("").matches("java\\.util\\.(Map|Properties).*");
                (isMap ? maps : names).add(plain(property.path("name").asString("")));
            }
        }
    }

    /// Opens the URL without caching, because a cached connection would keep the jar open.
    private static InputStream open(URL url) throws IOException {
        var connection = url.openConnection();
        connection.setUseCaches(false);
        return connection.getInputStream();
    }

    /// Adds the settings records of a class path entry, if it is the service's classes or one of Yike's libraries.
    /// A library's file name begins with its checksum, unless a package shares the jar with the command line.
    private void addRecords(Path entry, ClassLoader loader) throws IOException, ReflectiveOperationException {
        if (Files.isDirectory(entry)) {
            addRecordsBelow(entry, loader);
        } else if (String.valueOf(entry.getFileName())
                .matches("(\\w+-)?(service-kit|payments|messages|travel-time)-.*")) {
            try (var jar = FileSystems.newFileSystem(entry)) {
                addRecordsBelow(jar.getPath("/"), loader);
            }
        }
    }

    private void addRecordsBelow(Path root, ClassLoader loader) throws IOException, ReflectiveOperationException {
        List<Path> classes;
        try (var files = Files.walk(root)) {
            classes = files.filter(file -> file.toString().endsWith(".class")).toList();
        }
        for (Path file : classes) {
            String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            addPlaceholders(content);
            if (content.contains("/" + ANNOTATION + ";")) {
                String name = root.relativize(file).toString().replaceFirst("\\.class$", "");
                Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
                Optional<String> prefix = valueOf(type.getAnnotations(), ANNOTATION);
                if (prefix.isPresent() && type.isRecord()) {
                    addRecord(prefix.get(), type);
                }
            }
        }
    }

    /// Adds the properties of the class file's `@Value` placeholders, which may be in no settings record or YAML
    /// file.
    private void addPlaceholders(String classFile) {
        var found = PLACEHOLDER.matcher(classFile);
        while (found.find()) {
            String name = String.valueOf(found.group(1));
            names.add(plain(name));
            placeholders.put(name, String.valueOf(found.group(2)));
        }
    }

    private void addRecord(String prefix, Class<?> record) throws ReflectiveOperationException {
        RecordComponent[] components = Objects.requireNonNull(record.getRecordComponents());
        Parameter[] parameters = record.getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .getParameters();
        for (int index = 0; index < components.length; index++) {
            String component = components[index].getName();
            Class<?> type = components[index].getType();
            String name = prefix + "." + component.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            if (type.isRecord()) {
                addRecord(name, type);
                continue;
            }
            boolean hasEntries = Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
            (hasEntries ? maps : names).add(plain(name));
            String annotated =
                    valueOf(parameters[index].getAnnotations(), "DefaultValue").orElse("");
            ownProperties.put(name, new Property(record, component, configured.getOrDefault(name, annotated)));
        }
    }

    /// The `value` of an annotation. It is found by its simple name, because its class belongs to the service's
    /// class loader.
    private static Optional<String> valueOf(Annotation[] annotations, String name) throws ReflectiveOperationException {
        for (Annotation annotation : annotations) {
            if (annotation.annotationType().getSimpleName().equals(name)) {
                Object value = annotation.annotationType().getMethod("value").invoke(annotation);
                return Optional.of(value instanceof String[] values ? String.join(",", values) : String.valueOf(value));
            }
        }
        return Optional.empty();
    }
}
