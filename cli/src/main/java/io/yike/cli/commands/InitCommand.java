package io.yike.cli.commands;

import io.yike.cli.backup.RestoreBackup;
import io.yike.cli.engine.Folders;
import io.yike.cli.settings.Countries;
import io.yike.cli.settings.HeapLimit;
import io.yike.cli.settings.LocaleEncoding;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.cli.settings.SettingsTemplate;
import io.yike.cli.stack.ComposeProject;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.StartFailed;
import io.yike.facts.Amount;
import io.yike.facts.CityFacts;
import io.yike.facts.InvalidSetting;
import io.yike.osm.ExtractSummary;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Currency;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "init",
        sortOptions = false,
        description = "Creates a real city: writes yike.yaml and secrets.properties. Prompts for missing values.")
final class InitCommand implements Callable<Integer> {

    /// The languages of the web apps.
    static final List<String> TRANSLATIONS = List.of("en", "pt", "zh");

    private static final String EXTRACT = "map/streets.osm.pbf";

    /// An extract that needs a larger heap is refused on any machine, because this process could not read it.
    private static final long LARGEST_HEAP_MEBIBYTES = 1500;

    @Mixin
    private DataOption data = new DataOption();

    @Option(names = "--name", paramLabel = "NAME", description = "The city's name, as residents see it.")
    private @Nullable String name;

    @Option(names = "--country", paramLabel = "CC", description = "ISO 3166 code, such as CN or PT.")
    private @Nullable String country;

    @Option(names = "--currency", paramLabel = "ISO", description = "ISO 4217 code (default: the country's).")
    private @Nullable String currency;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone (default: the country's, if it has only one). Otherwise init lists its zones.")
    private @Nullable String zone;

    @Option(names = "--streets", paramLabel = "FILE", description = "An OpenStreetMap extract (.osm.pbf) of the city.")
    private @Nullable String streets;

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description = "The address that people open: https, or http on loopback (default: http://localhost:PORT).")
    private @Nullable String publicUrl;

    @Option(names = "--port", paramLabel = "N", description = "The gateway's port (default: 8080).")
    private @Nullable String port;

    @Option(names = "--adopt", description = "Turns a folder of `yike up --no-sample-data` into a real city.")
    private boolean adopt;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final @Nullable ComposeProject compose;

    InitCommand() {
        this(null);
    }

    /// @param compose the project that gets the settings; the data folder is then only a temporary one
    InitCommand(@Nullable ComposeProject compose) {
        this.compose = compose;
    }

    @Override
    public Integer call() throws IOException, StartFailed {
        PrintWriter out = spec.commandLine().getOut();
        DataFolder folder = data.folder();
        checkKind(folder);
        Optional<String> stored = adopt ? Adoption.currency(folder, new Console(System.out)) : Optional.empty();
        // A script that names the city and its country gets the defaults without prompts.
        boolean isInteractive = name == null || country == null || Console.isTerminal();
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var prompts = new Prompts(in, out, isInteractive);
        askCity(prompts, stored);
        String extract = prompts.value(
                "--streets",
                streets,
                "OpenStreetMap extract (.osm.pbf; empty for none)",
                Optional.of(""),
                this::readExtract);
        askAddress(prompts);

        var money = Currency.getInstance(value(Setting.CURRENCY));
        if (stored.isPresent() && !stored.get().equals(money.getCurrencyCode())) {
            throw new StartFailed(
                    "--currency is %s, but the amounts in %s are in %s".formatted(money, folder.root(), stored.get()));
        }
        if (adopt) {
            int disabled = Adoption.revokeDemoCredentials(folder, new Console(System.out));
            out.printf(
                    "Disabled %d clients and logins of the demo, and replaced the operator client's secret.%n",
                    disabled);
        }
        write(folder, extract, money);
        if (stored.isPresent()) {
            FolderKind.CITY.record(folder, stored.get());
        }
        if (compose != null) {
            compose.create(folder);
        }
        summarise(out, folder, money);
        return Yike.OK;
    }

    private void checkKind(DataFolder folder) throws IOException, StartFailed {
        RestoreBackup.refuseUnfinished(folder);
        FolderKind kind = FolderKind.of(folder);
        if (Files.exists(folder.of(Settings.FILE))) {
            throw new StartFailed(folder.of(Settings.FILE) + " already exists; edit it, or name another folder");
        }
        if (kind != FolderKind.EMPTY && !adopt) {
            throw new StartFailed(folder.root() + " already holds data. Add --adopt to turn it into a real city,"
                    + " or name another folder with --data.");
        }
        if (kind == FolderKind.EMPTY && adopt) {
            throw new StartFailed("there is no data to adopt in " + folder.root());
        }
        Adoption.refuseSampleData(folder);
    }

    private void askCity(Prompts prompts, Optional<String> storedCurrency) throws IOException {
        ask(prompts, Setting.NAME, name, "Name of the city or district", Optional.empty());
        String code = ask(prompts, Setting.COUNTRY, country, "Country code, such as CN or PT", Optional.empty());
        ask(prompts, Setting.CURRENCY, currency, "Currency", storedCurrency.or(() -> Countries.currency(code)));
        askZone(prompts, code);
        values.put(Setting.LANGUAGES, Countries.languages(code));
        values.put(
                Setting.DATUM,
                CityFacts.read(fact -> fact.equals("country") ? code : "").datum());
    }

    private void askZone(Prompts prompts, String countryCode) throws IOException {
        List<String> zones = Countries.zones(countryCode);
        if (zone == null && zones.size() != 1) {
            prompts.out()
                    .println(
                            zones.isEmpty()
                                    ? "A time zone is written like Europe/Lisbon."
                                    : "Time zones in " + countryCode + ":");
            zones.forEach(each -> prompts.out().println("  " + each));
            prompts.out().flush();
        }
        ask(
                prompts,
                Setting.ZONE,
                zone,
                "Time zone",
                zones.size() == 1 ? Optional.of(zones.getFirst()) : Optional.empty());
    }

    private void askAddress(Prompts prompts) throws IOException {
        String local = "http://localhost:" + (port == null ? Setting.PORT.fallback() : port.strip());
        if (port != null) {
            ask(prompts, Setting.PORT, port, "", Optional.empty());
        }
        URI url = URI.create(ask(prompts, Setting.PUBLIC_URL, publicUrl, "Public URL", Optional.of(local)));
        if (port == null) {
            // Without a reverse proxy, the public URL is the gateway's own.
            boolean isDirect = "http".equals(url.getScheme()) && url.getPort() > 0;
            String suggested = isDirect ? Integer.toString(url.getPort()) : Setting.PORT.fallback();
            ask(prompts, Setting.PORT, null, "Port of the gateway", Optional.of(suggested));
        }
    }

    private String ask(
            Prompts prompts, Setting setting, @Nullable String optionValue, String question, Optional<String> fallback)
            throws IOException {
        String key = setting.key().substring(setting.key().indexOf('.') + 1);
        values.put(setting, prompts.value("--" + key, optionValue, question, fallback, text -> {
            LocaleEncoding.requireDecoded(text);
            setting.problem(text).ifPresent(problem -> {
                throw new IllegalArgumentException(text.isEmpty() ? "a value is required" : problem);
            });
            try {
                var _ = CityFacts.read(fact -> fact.equals(key) ? text : "");
            } catch (InvalidSetting invalid) {
                throw new IllegalArgumentException(invalid.problem(), invalid);
            }
            return setting == Setting.COUNTRY || setting == Setting.CURRENCY ? text.toUpperCase(Locale.ROOT) : text;
        }));
        return value(setting);
    }

    /// Reads the OpenStreetMap extract at the typed path, and takes the city's centre and bounds from it.
    private String readExtract(String typed) {
        if (typed.isEmpty()) {
            return typed;
        }
        // A shell expands ~ in an option, but not in the answer to a prompt.
        Path file = Path.of(typed.startsWith("~/") ? System.getProperty("user.home") + typed.substring(1) : typed);
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("there is no file " + file);
        }
        try {
            // An extract that would not fit into the default of `server.memory` is refused now.
            long heap = Math.min(LARGEST_HEAP_MEBIBYTES, HeapLimit.byDefault().mebibytes());
            ExtractSummary map = ExtractSummary.of(file, heap << 20);
            values.put(Setting.STREETS, EXTRACT);
            values.put(Setting.CENTRE, String.format(Locale.ROOT, "%.5f,%.5f", map.centreLat(), map.centreLng()));
            values.put(
                    Setting.BOUNDS,
                    String.format(
                            Locale.ROOT, "%.5f,%.5f,%.5f,%.5f", map.south(), map.west(), map.north(), map.east()));
            spec.commandLine().getOut().printf("Read %,d streets from %s.%n", map.streets(), file.getFileName());
            return file.toString();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Writes the city's files. The settings come last, so that an interrupted run can be repeated.
    private void write(DataFolder folder, String extract, Currency money) throws IOException {
        folder.create();
        folder.secrets().generateAll();
        Files.deleteIfExists(folder.of(Supervision.ANNOUNCEMENT));
        Path earlierMap = folder.of("demo").resolve("streets.geojson");
        if (!extract.isEmpty()) {
            copy(Path.of(extract), folder.of(EXTRACT));
        } else if (Files.exists(earlierMap)) {
            values.put(Setting.STREETS, "map/streets.geojson");
            copy(earlierMap, folder.of(value(Setting.STREETS)));
        }
        Folders.writePrivate(folder.of(Settings.FILE), SettingsTemplate.render(values, money));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.resolveSibling(""));
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    }

    private void summarise(PrintWriter out, DataFolder folder, Currency money) {
        out.printf(
                "Created %s: %s, %s, %s, languages %s.%n",
                value(Setting.NAME), value(Setting.COUNTRY), money, value(Setting.ZONE), value(Setting.LANGUAGES));
        out.println("  settings  " + (compose == null ? folder.of(Settings.FILE) : ComposeProject.ENV));
        out.println("  secrets   " + (compose == null ? folder.of(Secrets.FILE) : ComposeProject.ENV));
        Locale language = Locale.of(value(Setting.LANGUAGES).split(",", -1)[0]);
        if (!TRANSLATIONS.contains(language.getLanguage())) {
            out.printf(
                    "Yike has no %s translation: pages and messages are in English. Goods and places keep their own names.%n"
                            + "To translate them, download a language file under Settings on the operator's page.%n",
                    language.getDisplayLanguage(Locale.ENGLISH));
        }
        if (!Amount.areKnownFor(money)) {
            out.println("Yike has no typical prices for " + money + ": review the section tariffs in the settings.");
        }
        if (FolderKind.hasDemoCity(folder)) {
            out.println(
                    "The demo's stores and couriers are still in this data. Close them on the operator's page before"
                            + " residents use the city.");
        }
        if (compose != null) {
            out.println("To let residents sign up, fill in the SMTP or Aliyun variables, and run: deploy/compose up");
            out.flush();
            return;
        }
        out.println("Next:");
        out.println("  1. To let residents sign up, fill in the section smtp or aliyun in the settings.");
        out.println("  2. Run: yike serve --data " + folder.root());
        out.flush();
    }

    private String value(Setting setting) {
        return values.getOrDefault(setting, "");
    }
}
