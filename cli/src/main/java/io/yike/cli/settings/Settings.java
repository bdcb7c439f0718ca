package io.yike.cli.settings;

import io.yike.facts.Amount;
import io.yike.facts.CityFacts;
import io.yike.facts.InvalidSetting;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The validated settings of a real city: `yike.yaml`, overridden by environment variables.
public final class Settings {

    public static final String FILE = "yike.yaml";
    public static final String LANGUAGE_FOLDER = "languages";

    private static final String SERVICES = "services.";
    /// Stored files and backups have this key. Offers always stay open.
    private static final String IGNORED_KEY = "orders.keep-offers-open";

    private static final String TEMPLATE = "templates\\.(sms|wechat)\\.[\\w.-]+";
    private static final String LOCAL_OR_WITH_SSL_MODE =
            "jdbc:postgresql://((localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?,?)+/.*|.*[?&](sslmode=|ssl=true).*";
    private static final List<Setting> REQUIRED =
            List.of(Setting.NAME, Setting.COUNTRY, Setting.CURRENCY, Setting.ZONE, Setting.PUBLIC_URL);

    private final Path folder;
    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final Map<Amount, String> amounts = new EnumMap<>(Amount.class);
    private final Map<String, Map<String, String>> properties = new LinkedHashMap<>();
    private final Map<String, String> templates = new LinkedHashMap<>();
    private final List<String> overrides = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private Settings(Path folder) {
        this.folder = folder;
    }

    /// Reads and validates the settings.
    ///
    /// @param folder the data folder
    /// @throws InvalidSettings listing every unknown, invalid or missing key
    public static Settings read(Path folder, Map<String, String> environment) throws IOException {
        Path file = folder.resolve(FILE);
        if (Files.notExists(file)) {
            throw new InvalidSettings("there is no " + file + "; create it with: yike init --data " + folder);
        }
        var settings = new Settings(folder);
        SettingsFile.read(file).forEach(settings::add);
        for (var setting : Setting.values()) {
            settings.override(setting, environment.getOrDefault(setting.variable(), ""));
        }
        settings.requireValid();
        settings.checkTogether();
        settings.requireValid();
        return settings;
    }

    /// The value, or its default, which may be empty.
    public String get(Setting setting) {
        return values.getOrDefault(setting, setting.fallback());
    }

    /// The setting's value or default; empty if it has neither.
    public Optional<String> find(Setting setting) {
        return Optional.of(get(setting)).filter(value -> !value.isEmpty());
    }

    public CityFacts city() {
        return CityFacts.read(
                name -> Setting.find("city." + name).map(this::get).orElse(""));
    }

    /// The public URL without a trailing slash, which is the form of the token issuer.
    public URI publicUrl() {
        return URI.create(get(Setting.PUBLIC_URL).replaceAll("/$", ""));
    }

    public int port() {
        return Integer.parseInt(get(Setting.PORT));
    }

    public HeapLimit heapLimit() {
        return find(Setting.MEMORY).map(HeapLimit::parse).orElseGet(HeapLimit::byDefault);
    }

    public Optional<Path> streets() {
        return find(Setting.STREETS).map(folder::resolve);
    }

    private String routingEngine() {
        boolean hasExtract =
                streets().filter(file -> !file.toString().endsWith("json")).isPresent();
        return find(Setting.ROUTING_ENGINE).orElse(hasExtract ? "streets" : "built-in");
    }

    /// Fails if the street map cannot be read. Only a start checks this, because a backup or a restore must not
    /// fail for a map outside the data folder.
    public void requireReadableStreets() {
        streets().filter(file -> !Files.isReadable(file)).ifPresent(file -> {
            throw new InvalidSettings(FILE + ": map.streets names " + file + ", which cannot be read");
        });
    }

    /// Fails if a key file cannot be read. Only a start checks this, not a backup or a restore.
    public void requireReadableKeys() {
        List<String> unreadable = Arrays.stream(Setting.values())
                .filter(setting -> setting.isKeyFile() && values.containsKey(setting))
                .filter(setting -> !isReadableFile(folder.resolve(get(setting))))
                .map(setting -> "%s: %s names %s, which cannot be read"
                        .formatted(FILE, setting.key(), folder.resolve(get(setting))))
                .toList();
        if (!unreadable.isEmpty()) {
            throw new InvalidSettings(unreadable);
        }
    }

    /// Fails if a setting leaves open a choice that has no safe default. Only a start checks this, because a backup
    /// may lack the choice.
    public void requireChoices() {
        var open = new ArrayList<String>();
        if (!paymentMethods().isEmpty() && !values.containsKey(Setting.CHECKOUT_PAYEE)) {
            open.add("checkout.ways needs checkout.payee, which is operator or store");
        }
        if (get(Setting.ADDRESS).equals("0.0.0.0") && !values.containsKey(Setting.TRUSTED_PROXIES)) {
            open.add("server.address 0.0.0.0 needs server.trusted-proxies, the network of the reverse proxy");
        }
        if (get(Setting.RABBITMQ).contains(",") && !values.containsKey(Setting.RABBITMQ_QUORUM)) {
            open.add("several rabbitmq.addresses need rabbitmq.quorum-queues: true, or false to keep classic queues");
        }
        if (find(Setting.POSTGRESQL).isPresent() && !get(Setting.POSTGRESQL).matches(LOCAL_OR_WITH_SSL_MODE)) {
            open.add("postgresql.url of another machine needs sslmode=verify-full&sslrootcert=FILE, or"
                    + " sslmode=prefer on a network that you trust");
        }
        if (!open.isEmpty()) {
            throw new InvalidSettings(
                    open.stream().map(choice -> FILE + ": " + choice).toList());
        }
    }

    private static boolean isReadableFile(Path file) {
        return Files.isRegularFile(file) && Files.isReadable(file);
    }

    /// The online payment methods, from `checkout.ways`.
    public List<String> paymentMethods() {
        return find(Setting.CHECKOUT_WAYS)
                .map(ways -> List.of(ways.split(", ?", -1)))
                .orElse(List.of());
    }

    /// The message templates that have no [Setting], by their key, such as `templates.sms.order-ready`.
    public Map<String, String> templates() {
        return Map.copyOf(templates);
    }

    /// Each setting that has a value, under the name of its environment variable.
    public Map<String, String> variables() {
        var variables = new LinkedHashMap<String, String>();
        for (var setting : Setting.values()) {
            if (!setting.variable().isEmpty()) {
                find(setting)
                        .map(value ->
                                setting.isKeyFile() ? folder.resolve(value).toString() : value)
                        .ifPresent(value -> variables.put(setting.variable(), value));
            }
        }
        variables.put(Setting.PUBLIC_URL.variable(), publicUrl().toString());
        streets().ifPresent(file -> variables.put(Setting.STREETS.variable(), file.toString()));
        variables.put(Setting.ROUTING_ENGINE.variable(), routingEngine());
        return variables;
    }

    /// The properties under `services:`, by service.
    public Map<String, Map<String, String>> serviceProperties() {
        return Map.copyOf(properties);
    }

    /// The amount in minor units. An amount that is not set has the starting value of the city's currency.
    public long minorUnits(Amount amount) {
        var currency = city().currency();
        String text = amounts.get(amount);
        BigDecimal value = text == null ? amount.startingValue(currency) : new BigDecimal(text.replace(',', '.'));
        return value.movePointRight(currency.getDefaultFractionDigits()).longValueExact();
    }

    /// One sentence for each value of the file that an environment variable replaces.
    public List<String> overrides() {
        return List.copyOf(overrides);
    }

    private void add(String key, SettingsFile.Entry entry) {
        String where = "%s, line %s: %s ".formatted(FILE, entry.line(), key);
        String value = entry.value();
        Optional<Setting> setting = Setting.find(key);
        Optional<Amount> amount = Amount.find(key);
        String[] serviceAndProperty = key.startsWith(SERVICES) ? key.split("\\.", 3) : new String[0];
        if (serviceAndProperty.length == 3) {
            properties
                    .computeIfAbsent(serviceAndProperty[1], _ -> new LinkedHashMap<>())
                    .put(serviceAndProperty[2], value);
        } else if (key.equals(IGNORED_KEY) || (value.isEmpty() && isKeyOrSection(key))) {
            return;
        } else if (setting.isPresent()) {
            setting.get().problem(value).ifPresent(problem -> problems.add(where + problem));
            values.put(setting.get(), value);
        } else if (amount.isPresent()) {
            if (!Check.AMOUNT.accepts().test(value)) {
                problems.add(where + "must be " + Check.AMOUNT.expected());
            }
            amounts.put(amount.get(), value);
        } else if (key.matches(TEMPLATE)) {
            templates.put(key, value);
        } else if (key.startsWith("templates.")) {
            problems.add(where + "is not a setting (write templates.sms.MOMENT or templates.wechat.MOMENT)");
        } else {
            problems.add(where + "is not a setting" + keyHint(key));
        }
    }

    private void override(Setting setting, String value) {
        if (value.isBlank()) {
            return;
        }
        setting.problem(value).ifPresent(problem -> problems.add(setting.variable() + " " + problem));
        String replaced = values.put(setting, value);
        if (replaced != null && !replaced.equals(value)) {
            overrides.add(
                    "%s in the environment overrides %s in %s".formatted(setting.variable(), setting.key(), FILE));
        }
    }

    private void checkTogether() {
        REQUIRED.stream()
                .filter(setting -> find(setting).isEmpty())
                .forEach(setting -> problems.add(FILE + ": " + setting.key() + " is missing"));
        requires(Setting.MAP_TILES, Setting.MAP_CREDIT);
        requires(Setting.SMTP_HOST, Setting.SMTP_FROM);
        requires(Setting.SMTP_FROM, Setting.SMTP_HOST);
        requires(Setting.SMTP_USER, Setting.SMTP_HOST);
        problems.addAll(ProviderRules.problems(this));
        requires(Setting.POSTGRESQL_USER, Setting.POSTGRESQL);
        requires(Setting.POSTGRESQL_PREFIX, Setting.POSTGRESQL);
        requires(Setting.REDIS_SENTINEL_MASTER, Setting.REDIS_SENTINELS);
        requires(Setting.RABBITMQ_USER, Setting.RABBITMQ);
        if (List.of("osrm", "graphhopper").contains(routingEngine())
                != find(Setting.ROUTING_URL).isPresent()) {
            problems.add(FILE + ": routing.url and the routing.engine osrm or graphhopper must be set together");
        }
        if (!routingEngine().equals("osrm")
                && (find(Setting.ROUTING_WALKING_URL).isPresent()
                        || find(Setting.ROUTING_DRIVING_URL).isPresent())) {
            problems.add(FILE + ": routing.walking-url and routing.driving-url need the routing.engine osrm");
        }
        if (routingEngine().equals("streets") && streets().isEmpty()) {
            problems.add(FILE + ": the routing.engine streets needs an extract in map.streets");
        }
        try {
            int digits = city().currencyDigits();
            amounts.forEach((amount, text) -> {
                if (new BigDecimal(text.replace(',', '.')).scale() > digits) {
                    problems.add("%s: %s must have at most %d decimals in %s, and no thousands separator"
                            .formatted(FILE, amount.key(), digits, city().currency()));
                }
            });
        } catch (InvalidSetting invalid) {
            problems.add(FILE + ": city." + invalid.getMessage());
        }
    }

    /// The folder of the operator's language files. It may not exist.
    public Path languageFolder() {
        return folder.resolve(LANGUAGE_FOLDER);
    }

    private void requires(Setting presentSetting, Setting needed) {
        if (values.containsKey(presentSetting) && !values.containsKey(needed)) {
            problems.add("%s: %s needs %s".formatted(FILE, presentSetting.key(), needed.key()));
        }
    }

    private void requireValid() {
        if (!problems.isEmpty()) {
            throw new InvalidSettings(problems);
        }
    }

    private static Stream<String> keys() {
        return Stream.concat(
                Arrays.stream(Setting.values()).map(Setting::key),
                Arrays.stream(Amount.values()).map(Amount::key));
    }

    private static boolean isKeyOrSection(String key) {
        return (key + ".").startsWith(SERVICES) || keys().anyMatch(knownKey -> (knownKey + ".").startsWith(key + "."));
    }

    private static String keyHint(String key) {
        String section = key.replaceFirst("\\..*", "") + ".";
        List<String> keysOfSection = keys().filter(knownKey -> knownKey.startsWith(section))
                .map(knownKey -> knownKey.substring(section.length()))
                .toList();
        List<String> sections = Stream.concat(keys(), Stream.of(SERVICES))
                .map(knownKey -> knownKey.replaceFirst("\\..*", ""))
                .distinct()
                .toList();
        return keysOfSection.isEmpty()
                ? " (sections: " + String.join(", ", sections) + ")"
                : " (keys of this section: " + String.join(", ", keysOfSection) + ")";
    }
}
