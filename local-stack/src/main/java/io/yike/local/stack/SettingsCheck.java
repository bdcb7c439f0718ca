package io.yike.local.stack;

import io.yike.local.settings.Amount;
import io.yike.local.settings.InvalidSettings;
import io.yike.local.settings.ServiceCatalog;
import io.yike.local.settings.Setting;
import io.yike.local.settings.Settings;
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

    /// Read by the command line or by tests.
    private static final String OF_TOOLS = "YIKE_(HOME|BEGUN_AT|AOT|BROWSER|URL|CLIENT_ID|TEST_.*)";

    private static final String SET_BY_SERVE = "YIKE_(PROFILE|DB_(URL|USER|PASSWORD)|\\w+_SERVICE_URIS|ISSUER_URI"
            + "|JWK_SET_URI|TOKEN_URI|(PAGES_|SERVICE_)?CLIENT_SECRET|BOOTSTRAP_OPERATOR_SECRET|BOOKING_CODE_KEY"
            + "|RECYCLING_DEVICE_SECRET|PAYMENT_PROVIDER|LOCK_PROVIDER|CITY_STREETS)|SERVER_(ADDRESS|PORT)"
            + "|SPRING_APPLICATION_JSON";

    /// In the form of [ServiceCatalog#plain].
    private static final String OF_THE_DEMO = "yike(pages|gatewaysession)cardtoken|yike(gateway)?docsdemo";

    private static final String HAS_ITS_OWN_KEY =
            "yike(order|store|dispatch|booking|recycling|city|gatewaysession)(currency|zone)|yikeprofile|serverport";

    private final ServicePrograms programs;
    private final Map<Service, ServiceCatalog> catalogs = new EnumMap<>(Service.class);
    private final List<String> problems = new ArrayList<>();

    private SettingsCheck(ServicePrograms programs) {
        this.programs = programs;
    }

    /// @throws InvalidSettings listing every such key
    static void run(Settings settings, Map<String, String> environment, ServicePrograms programs) throws IOException {
        var check = new SettingsCheck(programs);
        for (var ofService : settings.serviceProperties().entrySet()) {
            for (String property : ofService.getValue().keySet()) {
                check.property(ofService.getKey(), property);
            }
        }
        for (String name : new TreeSet<>(environment.keySet())) {
            if (!environment.getOrDefault(name, "").isEmpty()) {
                check.variable(name);
            }
        }
        if (!check.problems.isEmpty()) {
            throw new InvalidSettings(check.problems);
        }
    }

    private void property(String serviceName, String property) throws IOException {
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
        } else if (plain.matches(OF_THE_DEMO)) {
            problems.add(where + "belongs to the demo");
        } else if (plain.matches(HAS_ITS_OWN_KEY)) {
            problems.add(where + "cannot be set for one service; use the sections city and server");
        } else if (!catalog(service.get()).hasProperty(property)) {
            problems.add(where + "is not a setting of " + serviceName);
        }
    }

    private void variable(String name) throws IOException {
        String plain = ServiceCatalog.plain(name);
        if (name.matches(SET_BY_SERVE) || (name.startsWith("YIKE_") && plain.matches(HAS_ITS_OWN_KEY))) {
            problems.add(name + " is set by `yike serve` from " + Settings.FILE + "; remove it from the environment");
        } else if (plain.matches(OF_THE_DEMO)) {
            problems.add(name + " belongs to the demo; remove it from the environment");
        } else if (name.startsWith("YIKE_") && !name.matches(OF_TOOLS) && !isRead(name)) {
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
