package io.yike.cli.backup;

import io.yike.cli.engine.Folders;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/// What the operator changes when a city is restored onto other servers.
///
/// @param settings a `yike.yaml` that replaces the backup's
/// @param secrets properties that replace the backup's secrets of the same name
public record Overrides(Optional<Path> settings, Optional<Path> secrets) {

    public static final Overrides NONE = new Overrides(Optional.empty(), Optional.empty());

    void requireFiles() throws IOException {
        for (var file : List.of(settings, secrets)) {
            if (file.isPresent() && !Files.isRegularFile(file.get())) {
                throw new IOException(file.get() + " is not a file");
            }
        }
    }

    /// Copies the settings and server passwords of a folder that was prepared for the restore over those of the
    /// backup.
    static void keep(DataFolder prepared, DataFolder unpacked) throws IOException {
        replaceSettings(unpacked, prepared.of(Settings.FILE));
        if (Files.exists(prepared.of(CityFiles.SECRETS))) {
            var passwords = read(prepared.of(CityFiles.SECRETS));
            passwords.keySet().retainAll(List.of("postgresql", "amqp"));
            replaceSecrets(unpacked, passwords);
        }
    }

    void apply(DataFolder unpacked, Manifest manifest, Map<String, String> environment) throws IOException {
        if (settings.isPresent()) {
            replaceSettings(unpacked, settings.get());
        }
        if (secrets.isPresent()) {
            replaceSecrets(unpacked, read(secrets.get()));
        }
        if (Files.exists(unpacked.of(Settings.FILE))) {
            var currency = Settings.read(unpacked.root(), environment).city().currency();
            if (!currency.getCurrencyCode().equals(manifest.currency())) {
                throw new IOException("city.currency is %s, but the amounts in the backup are in %s"
                        .formatted(currency, manifest.currency()));
            }
        }
    }

    private static void replaceSettings(DataFolder unpacked, Path file) throws IOException {
        if (Files.notExists(unpacked.of(Settings.FILE))) {
            throw new IOException("this backup is not of a city that yike init made, so it cannot use " + file);
        }
        Folders.writePrivate(unpacked.of(Settings.FILE), Files.readString(file));
    }

    private static void replaceSecrets(DataFolder unpacked, Properties replacements) throws IOException {
        var merged = read(unpacked.of(CityFiles.SECRETS));
        merged.putAll(replacements);
        var text = new StringWriter();
        merged.store(text, "These secrets give full access to the city: keep them private.");
        Folders.writePrivate(unpacked.of(CityFiles.SECRETS), text.toString());
    }

    private static Properties read(Path file) throws IOException {
        var properties = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            properties.load(in);
        }
        return properties;
    }
}
