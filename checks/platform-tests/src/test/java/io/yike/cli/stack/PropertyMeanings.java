package io.yike.cli.stack;

import io.yike.cli.settings.ServiceCatalog;
import io.yike.cli.settings.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/// Finds the text that explains a property in the configuration reference. It is empty if there is none.
final class PropertyMeanings {

    private static final Map<String, String> WITHOUT_RECORD = new Yaml().load("""
            server.port: The service's HTTP port.
            spring.data.redis.password: Password of Redis. It replaces the one in the URL.
            spring.data.redis.sentinel.password: Password of the Redis Sentinels, if they require one.
            spring.data.redis.url: URL of Redis, as `redis://:password@host:6379`.
            spring.datasource.hikari.maximum-pool-size: Maximum number of database connections per instance.
            spring.datasource.password: Password of the service's database role.
            spring.datasource.url: JDBC URL of the service's own PostgreSQL database.
            spring.datasource.username: The service's database role.
            spring.rabbitmq.addresses: The broker's nodes as `host:port`, comma-separated.
            spring.rabbitmq.password: Password at the broker.
            spring.rabbitmq.username: User name at the broker.
            yike.city.language-folder: Folder of the operator's language files. `yike serve` uses `languages` in the data folder.
            yike.deadlines.poll: Longest idle time between polls for due deadlines.
            yike.gateway.docs.demo: JSON file with sample values and credentials for `/docs`. For the demo only.
            yike.gateway.pages.mini-program: AppID of the WeChat mini program, if the city has one.
            yike.gateway.pages.demo-url: URL of the demo's front page. Guests are redirected to it from `/`, and its tour may frame the web apps. For the demo only.
            yike.gateway.pages.folder: Folder from which the web apps are read at each request, for development.
            yike.gateway.pages.photos: URL of the S3 server from which the web apps may load photos.
            yike.routing-engine.streets: The extract for the engine `streets`, as an `.osm.pbf` file, or a folder with `streets.osm.pbf`.
            yike.gateway.pages.streets: Streets for the maps, as `.osm.pbf` or GeoJSON.
            yike.log-format: Log format, `text` or `ecs` (JSON).
            yike.profile: With `production`, missing or weak secrets stop the start. `local` is for the demo and for tests.
            yike.single-instance: Whether this is the service's only instance, which skips its polls while it is idle. `yike serve` sets it.
            yike.watch-primary: Whether a single PostgreSQL host is polled for a failover in production. `yike serve` turns it off for its own PostgreSQL.
            yike.store.supply-poll: Poll interval for courier supply data from dispatch-service.
            """);

    private final List<Path> sourceRoots = new ArrayList<>();

    PropertyMeanings(Path checkout) throws IOException {
        for (Path parent : List.of(checkout, checkout.resolve("libs"))) {
            try (var modules = Files.list(parent)) {
                modules.forEach(module -> sourceRoots.add(module.resolve("src/main/java")));
            }
        }
    }

    /// The `@param` comment of the record's component.
    String of(ServiceCatalog.Property property) {
        String name = property.record().getName();
        String file = name.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
        return sourceRoots.stream()
                .map(root -> root.resolve(file))
                .filter(Files::exists)
                .findFirst()
                .map(source -> parameter(comment(source, name.replaceFirst(".*[.$]", "")), property.component()))
                .orElse("");
    }

    /// The meaning of a property without a settings record: its entry in `WITHOUT_RECORD`, or the description of
    /// the `yike.yaml` key with the same variable.
    String of(String key, List<String> variables) {
        String ofSetting = Arrays.stream(Setting.values())
                .filter(setting -> variables.contains(setting.variable()))
                .map(Setting::description)
                .findFirst()
                .orElse("");
        return WITHOUT_RECORD.getOrDefault(key, ofSetting);
    }

    private static String comment(Path source, String recordName) {
        var declaration = Pattern.compile("((?: *///.*\\R)++)(?: *@.*\\R)* *(?:public )?record " + recordName + "\\(");
        try {
            var found = declaration.matcher(Files.readString(source));
            return found.find() ? String.valueOf(found.group(1)).replaceAll("\\s*///\\s*", " ") : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String parameter(String comment, String component) {
        var tag = Pattern.compile("@param " + component + " (.*?)(?= @param |$)");
        var found = tag.matcher(comment.strip());
        return found.find() ? String.valueOf(found.group(1)).strip() : "";
    }
}
