package io.yike.cli.stack;

import io.yike.cli.settings.InvalidSettings;
import io.yike.cli.settings.ServiceCatalog;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.facts.Amount;
import io.yike.facts.InvalidSetting;
import io.yike.facts.LanguageFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Refuses service properties and `YIKE_*` variables that no service reads, or that `yike serve` would replace.
final class SettingsCheck {

    /// Matches the variables that only the command line or tests read.
    private static final String TOOL_VARIABLES = "YIKE_(HOME|BEGUN_AT|AOT|BROWSER|URL|CLIENT_ID|TEST_.*)";

    private static final String SET_BY_SERVE = "YIKE_(PROFILE|DB_(URL|USER|PASSWORD)|\\w+_SERVICE_URIS|ISSUER_URI"
            + "|JWK_SET_URI|TOKEN_URI|(PAGES_|SERVICE_)?CLIENT_SECRET|BOOTSTRAP_OPERATOR_SECRET|BOOKING_CODE_KEY"
            + "|RECYCLING_DEVICE_SECRET|PAYMENT_PROVIDER|LOCK_PROVIDER|CITY_STREETS|LANGUAGE_DIR)|SERVER_(ADDRESS|PORT)"
            + "|YIKE_SINGLE_INSTANCE|SPRING_APPLICATION_JSON";

    /// Matches the demo's own properties, in the normalised form of [ServiceCatalog#plain].
    private static final String DEMO_PROPERTIES =
            "yike(pages|gatewaysession)cardtoken|yike(gateway)?(docsdemo|pagesdemourl)";

    private static final String CITY_WIDE_PROPERTIES =
            "yike(order|store|dispatch|booking|recycling|city|gatewaysession)(currency|zone)|yikeprofile|serverport";

    private final ServicePrograms programs;
    private final Map<Service, ServiceCatalog> catalogs = new EnumMap<>(Service.class);
    private final List<String> problems = new ArrayList<>();

    private SettingsCheck(ServicePrograms programs) {
        this.programs = programs;
    }

    /// @throws InvalidSettings listing every property and variable that is unknown or must not be set, and every
    ///     mistake in a language file
    static void run(Settings settings, Map<String, String> environment, ServicePrograms programs) throws IOException {
        var check = new SettingsCheck(programs);
        for (var ofService : settings.serviceProperties().entrySet()) {
            for (String property : ofService.getValue().keySet()) {
                check.checkProperty(ofService.getKey(), property);
            }
        }
        for (String name : new TreeSet<>(environment.keySet())) {
            if (!environment.getOrDefault(name, "").isEmpty()) {
                check.checkVariable(name);
            }
        }
        try {
            var _ = LanguageFiles.read(settings.languageFolder().toString());
        } catch (InvalidSetting invalid) {
            check.problems.addAll(invalid.problem().lines().toList());
        }
        if (!check.problems.isEmpty()) {
            throw new InvalidSettings(check.problems);
        }
    }

    private void checkProperty(String serviceName, String property) throws IOException {
        String where = "%s: services.%s.%s ".formatted(Settings.FILE, serviceName, property);
        String plain = ServiceCatalog.plain(property);
        Optional<Service> service = Arrays.stream(Service.values())
                .filter(each -> each.id.equals(serviceName))
                .findAny();
        Optional<Amount> amount = Arrays.stream(Amount.values())
                .filter(each -> ServiceCatalog.plain(each.property()).equals(plain))
                .findAny();
        if (service.isEmpty()) {
            problems.add(where + "names no service; they are "
                    + Arrays.stream(Service.values()).map(each -> each.id).toList());
        } else if (amount.isPresent()) {
            problems.add(where + "is set with " + amount.get().key());
        } else if (plain.matches(DEMO_PROPERTIES)) {
            problems.add(where + "belongs to the demo");
        } else if (plain.matches(CITY_WIDE_PROPERTIES)) {
            problems.add(where + "cannot be set for one service; use the sections city and server");
        } else if (!catalog(service.get()).hasProperty(property)) {
            problems.add(where + "is not a setting of " + serviceName);
        }
    }

    private void checkVariable(String name) throws IOException {
        String plain = ServiceCatalog.plain(name);
        if (name.matches(SET_BY_SERVE) || (name.startsWith("YIKE_") && plain.matches(CITY_WIDE_PROPERTIES))) {
            problems.add(name + " is set by `yike serve` from " + Settings.FILE + "; remove it from the environment");
        } else if (plain.matches(DEMO_PROPERTIES)) {
            problems.add(name + " belongs to the demo; remove it from the environment");
        } else if (name.startsWith("YIKE_") && !name.matches(TOOL_VARIABLES) && !isRead(name)) {
            problems.add(name + " in the environment is not a setting");
        }
    }

    private boolean isRead(String variable) throws IOException {
        if (Arrays.stream(Setting.values()).anyMatch(each -> each.variable().equals(variable))) {
            return true;
        }
        for (var service : Service.values()) {
            if (catalog(service).hasVariable(variable)) {
                return true;
            }
        }
        return false;
    }

    private ServiceCatalog catalog(Service service) throws IOException {
        ServiceCatalog catalog = catalogs.get(service);
        if (catalog == null) {
            catalog = ServiceCatalog.of(programs.classPath(service));
            catalogs.put(service, catalog);
        }
        return catalog;
    }
}
