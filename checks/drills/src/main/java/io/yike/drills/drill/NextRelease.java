package io.yike.drills.drill;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import tools.jackson.databind.json.JsonMapper;

/// A release after this one: a copy of each service's classes, with migrations and a new event type added.
final class NextRelease {

    static final String TYPE = "order.gift_wrapped.v1";
    static final String PRODUCER = "order-service";
    static final String CONSUMER = "webhook-service";

    /// A new migration of service-kit. Like all of that library's migrations, its version is below those of the
    /// services.
    static final String KIT_MIGRATION = "V000.9000__next_release.sql";

    private static final String KIT_SQL = """
            ALTER TABLE outbox_event ADD COLUMN next_release text;
            ALTER TABLE idempotency_key ADD COLUMN next_release text;
            """;

    static final Map<String, Map<String, String>> SERVICE_MIGRATIONS = Map.of(
            PRODUCER,
            Map.of(
                    "V9000__gifts.sql",
                    "ALTER TABLE orders ADD COLUMN gift_message text;",
                    "V9001__gift_index.sql",
                    "CREATE INDEX CONCURRENTLY IF NOT EXISTS orders_gifts ON orders (id) WHERE gift_message IS NOT NULL;"),
            CONSUMER,
            // The table has no primary key, so that an event that is applied twice leaves two rows.
            Map.of("V9000__gifts.sql", "CREATE TABLE wrapped_gift (event_id uuid NOT NULL);"));

    private static final String SUBSCRIPTIONS = "io/yike/contracts/events/subscriptions.json";
    private static final String CONSUMES = "    consumes:\n";

    private final Path folder;

    NextRelease(Path folder) {
        this.folder = folder;
    }

    /// @param current the service's classes in this release, then its libraries
    synchronized List<Path> classPath(String service, List<Path> current) throws IOException {
        var classes = folder.resolve(service);
        if (Files.notExists(classes)) {
            copy(current.getFirst(), classes);
            write(classes.resolve("db/kit/" + KIT_MIGRATION), KIT_SQL);
            for (var migration :
                    SERVICE_MIGRATIONS.getOrDefault(service, Map.of()).entrySet()) {
                write(classes.resolve("db/migration/" + migration.getKey()), migration.getValue());
            }
            var subscriptions = JsonMapper.shared().readTree(resource("/" + SUBSCRIPTIONS));
            subscriptions.withArrayProperty(CONSUMER).add(TYPE);
            write(classes.resolve(SUBSCRIPTIONS), subscriptions.toString());
            if (service.equals(CONSUMER)) {
                addHandler(classes, current);
            }
        }
        var classPath = new ArrayList<>(current);
        classPath.set(0, classes);
        return classPath;
    }

    private void addHandler(Path classes, List<Path> classPath) throws IOException {
        var settings = classes.resolve("application.yaml");
        write(settings, Files.readString(settings).replace(CONSUMES, CONSUMES + "      - " + TYPE + "\n"));
        var source = folder.resolve("GiftMessages.java");
        write(source, resource("next-release/GiftMessages.java.txt"));

        var compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("this drill compiles a class, so it needs a JDK instead of a JRE");
        }
        var libraries = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        var options = List.of("-proc:none", "-parameters", "-cp", libraries, "-d", classes.toString());
        var messages = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(messages, files, null, options, null, files.getJavaFileObjects(source))
                    .call()) {
                throw new IOException("the next release does not compile: " + messages);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = to.resolve(from.relativize(file));
                Files.createDirectories(Objects.requireNonNull(target.getParent()));
                Files.copy(file, target);
            }
        }
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    private static String resource(String name) throws IOException {
        try (var content = Objects.requireNonNull(NextRelease.class.getResourceAsStream(name), name)) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
