package io.yike.cli.stack;

import io.yike.cli.engine.Folders;
import io.yike.cli.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/// Whose data a folder holds, and in which currency. Stored in `folder.properties`.
public enum FolderKind {
    /// No stack has written to the folder.
    EMPTY,
    DEMO,
    /// A folder of an earlier release without the demo city. It may hold a real city's data.
    UNKNOWN,
    CITY;

    private static final String FILE = "folder.properties";

    public static FolderKind of(DataFolder data) throws IOException {
        String kind = String.valueOf(read(data).getProperty("kind"));
        if (kind.equals("city") || Files.exists(data.of(Settings.FILE))) {
            return CITY;
        }
        if (kind.equals("demo") || hasDemoCity(data)) {
            return DEMO;
        }
        return Files.exists(data.of("postgresql")) ? UNKNOWN : EMPTY;
    }

    public static boolean hasDemoCity(DataFolder data) {
        return Files.exists(data.of("demo").resolve("city.json"));
    }

    /// Protects a real city from the commands that write demo data.
    public static void refuseRealCity(DataFolder data) throws IOException, StartFailed {
        if (of(data) == CITY) {
            throw new StartFailed(data.root() + " holds a real city, and this command writes demo data."
                    + " Start the city with `yike serve`, or name another folder with --data.");
        }
    }

    public static void refuseWipingRealCity(DataFolder data) throws IOException {
        if (of(data) == CITY) {
            throw new IOException(data.root() + " holds a real city, which --wipe does not delete");
        }
    }

    /// Like [#refuseRealCity], and also refuses a folder that may be a real city's.
    public static void requireDemo(DataFolder data) throws IOException, StartFailed {
        refuseRealCity(data);
        if (of(data) == UNKNOWN) {
            throw new StartFailed(data.root() + " was only ever started with --no-city, so it may hold a real city,"
                    + " whose population and streets the demo would replace. Use `yike up --no-city` or"
                    + " `yike init --adopt`, or name another folder with --data.");
        }
    }

    /// The currency of the stored amounts; empty until the first start.
    public static Optional<String> currency(DataFolder data) throws IOException {
        return Optional.ofNullable(read(data).getProperty("currency"));
    }

    /// Records the kind and the currency.
    ///
    /// @throws StartFailed if the folder has another currency
    public void record(DataFolder data, String currency) throws IOException, StartFailed {
        String stored = currency(data).orElse(currency);
        if (!stored.equals(currency)) {
            throw new StartFailed("city.currency (YIKE_CURRENCY) is %s, but the amounts in %s are in %s."
                            .formatted(currency, data.root(), stored)
                    + " A city's currency cannot change.");
        }
        if (this == CITY || this == DEMO) {
            Folders.writePrivate(data.of(FILE), """
                    # Written by Yike. Do not edit.
                    kind=%s
                    currency=%s
                    """.formatted(this == CITY ? "city" : "demo", currency));
        }
    }

    private static Properties read(DataFolder data) throws IOException {
        var properties = new Properties();
        Path file = data.of(FILE);
        if (Files.exists(file)) {
            try (var in = Files.newBufferedReader(file)) {
                properties.load(in);
            }
        }
        return properties;
    }
}
