package io.yike.cli.stack;

import io.yike.cli.engine.Folders;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.facts.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The folder of `docker-compose.yml`, as the command line sees it from its container. That container runs as root,
/// so each new file is handed to the folder's owner.
public record ComposeProject(Path root) {

    public static final String ENV = ".env";

    private static final Map<String, String> SECRETS = Map.of(
            "YIKE_POSTGRES_PASSWORD", "postgresql",
            "YIKE_REDIS_PASSWORD", "redis",
            "YIKE_AMQP_PASSWORD", "amqp",
            "YIKE_OPERATOR_SECRET", "operator",
            "YIKE_SERVICE_CLIENT_SECRET", "services",
            "YIKE_PAGES_CLIENT_SECRET", "pages",
            "YIKE_BOOKING_CODE_KEY", "booking-codes",
            "YIKE_RECYCLING_DEVICE_SECRET", "device-keys");

    private static final List<Setting> CITY = List.of(
            Setting.NAME,
            Setting.COUNTRY,
            Setting.CURRENCY,
            Setting.ZONE,
            Setting.LANGUAGES,
            Setting.CENTRE,
            Setting.BOUNDS,
            Setting.DATUM);

    /// Writes the map and `.env` from a folder of `yike init`. `.env` comes last, so that an interrupted run can be
    /// repeated.
    public void create(DataFolder initialised) throws IOException {
        var settings = Settings.read(initialised.root(), Map.of());
        // Docker would create these as root.
        for (String name : List.of("map", "keys", "languages")) {
            handOver(Files.createDirectories(root.resolve("deploy").resolve(name)));
        }
        if (settings.streets().isPresent()) {
            Path map = root.resolve("deploy/map/streets.osm.pbf");
            handOver(Files.copy(settings.streets().get(), map, StandardCopyOption.REPLACE_EXISTING));
            Files.setPosixFilePermissions(map, PosixFilePermissions.fromString("rw-r--r--"));
        }
        var values = variables(settings, initialised.secrets());
        var text = new StringBuilder();
        for (String line : Files.readAllLines(root.resolve("deploy/compose.env.example"))) {
            String name = line.split("=", 2)[0];
            String value = values.get(name);
            text.append(value == null ? line : name + "=" + quoted(value)).append('\n');
        }
        text.append(
                "\n# The first tariffs, in minor units. Tariffs that an operator saves under Settings replace them.\n");
        for (var amount : Amount.values()) {
            String name = amount.property().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
            text.append("# %s\n%s=%s\n".formatted(amount.description(), name, settings.minorUnits(amount)));
        }
        write(ENV, text.toString());
    }

    private static Map<String, String> variables(Settings settings, Secrets secrets) {
        var values = new HashMap<String, String>();
        CITY.forEach(setting -> values.put(setting.variable(), settings.get(setting)));
        values.put("YIKE_PUBLIC_URL", settings.publicUrl().toString());
        values.put("YIKE_HTTP_PORT", "127.0.0.1:" + settings.port());
        SECRETS.forEach((variable, secret) -> values.put(variable, secrets.get(secret)));
        for (var service : Service.withUris()) {
            values.put("YIKE_" + service.name() + "_DB_PASSWORD", secrets.get(service.database + "-database"));
        }
        values.put("YIKE_PUSH_PRIVATE_KEY", secrets.pushKey());
        values.put("YIKE_PUSH_CONTACT", "https://" + settings.publicUrl().getRawAuthority());
        return values;
    }

    private static String quoted(String value) {
        return value.matches("[\\w.,:/+-]*")
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "$$") + '"';
    }

    /// Writes a file that only the folder's owner can read.
    public void write(String name, String content) throws IOException {
        Folders.writePrivate(root.resolve(name), content);
        handOver(root.resolve(name));
    }

    /// Gives a file to the folder's owner.
    public void handOver(Path file) throws IOException {
        Files.setOwner(file, Files.getOwner(root));
    }
}
