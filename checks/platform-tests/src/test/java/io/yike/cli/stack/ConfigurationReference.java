package io.yike.cli.stack;

import io.yike.cli.settings.ServiceCatalog;
import io.yike.cli.settings.Setting;
import io.yike.facts.Amount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Currency;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Renders the generated tables of `docs/operate/configuration.md`.
final class ConfigurationReference {

    /// A row that this many services have in common is listed once, among the shared settings.
    private static final int SHARED_FROM = 3;

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(YIKE_\\w+):(.*)}");

    private final Map<Row, Set<Service>> rows = new LinkedHashMap<>();
    private final PropertyMeanings meanings;
    private final StringBuilder text = new StringBuilder();

    ConfigurationReference(Map<Service, ServiceCatalog> catalogs, PropertyMeanings meanings) {
        this.meanings = meanings;
        catalogs.forEach(this::addRows);
        appendFileKeys();
        appendShared();
        catalogs.keySet().forEach(this::appendService);
    }

    private record Row(String key, List<String> variables, String fallback, String meaning) {

        List<String> cells() {
            String names = variables.stream().map(ConfigurationReference::code).collect(Collectors.joining("<br>"));
            return List.of(code(key), names, fallback, meaning + amountNote(key));
        }
    }

    String markdown() {
        return text.toString();
    }

    List<String> keysWithoutMeaning() {
        return rows.keySet().stream()
                .filter(row -> row.meaning().isEmpty())
                .map(Row::key)
                .toList();
    }

    private void addRows(Service service, ServiceCatalog catalog) {
        SortedMap<String, String> rest = catalog.defaults();
        catalog.properties().forEach((key, property) -> {
            SortedMap<String, String> entries = rest.subMap(key + ".", key + "/");
            List<String> values = entries.isEmpty() ? List.of(property.fallback()) : List.copyOf(entries.values());
            String fallback = entries.isEmpty() ? fallback(key, property.fallback()) : entries(key, entries);
            add(service, new Row(key, variables(values), fallback, meanings.of(property)));
            entries.clear();
            rest.remove(key);
        });
        rest.forEach((key, value) -> {
            List<String> variables = variables(List.of(value));
            // yike.secrets and yike.secrets-if only list the secrets that the profile production checks.
            if (!variables.isEmpty() || (key.startsWith("yike.") && !key.startsWith("yike.secrets"))) {
                add(service, new Row(key, variables, fallback(key, value), meanings.of(key, variables)));
            }
        });
    }

    private void add(Service service, Row row) {
        // A service may have the payments library on its class path without binding its settings.
        if (service.takesPayments() || !row.key().startsWith("yike.payments.")) {
            rows.computeIfAbsent(row, _ -> EnumSet.noneOf(Service.class)).add(service);
        }
    }

    private void appendFileKeys() {
        appendHeading("Keys of yike.yaml", "key", "variable", "default", "meaning");
        for (var setting : Setting.values()) {
            String meaning = setting.description().replace("*", "\\*");
            appendRow(List.of(code(setting.key()), code(setting.variable()), code(setting.fallback()), meaning));
        }
        appendHeading("Amounts in yike.yaml", "key", "default in CNY", "default in EUR", "meaning");
        for (var amount : Amount.values()) {
            appendRow(List.of(code(amount.key()), in("CNY", amount), in("EUR", amount), amount.description()));
        }
    }

    private void appendShared() {
        appendHeading("Shared settings", "key", "variable", "default", "meaning", "services");
        for (Row row : sortedRows()) {
            if (services(row).size() >= SHARED_FROM) {
                var cells = new ArrayList<>(row.cells());
                cells.add(names(services(row)));
                appendRow(cells);
            }
        }
    }

    private void appendService(Service service) {
        appendHeading(service.id, "key", "variable", "default", "meaning");
        for (Row row : sortedRows()) {
            if (services(row).size() < SHARED_FROM && services(row).contains(service)) {
                appendRow(row.cells());
            }
        }
    }

    private List<Row> sortedRows() {
        return rows.keySet().stream().sorted(Comparator.comparing(Row::key)).toList();
    }

    private Set<Service> services(Row row) {
        return rows.getOrDefault(row, Set.of());
    }

    private void appendHeading(String title, String... columns) {
        text.append("\n## ").append(title).append("\n\n");
        appendRow(List.of(columns));
        text.append("|---".repeat(columns.length)).append("|\n");
    }

    private void appendRow(List<String> cells) {
        for (String cell : cells) {
            text.append(cell.isEmpty() ? "| " : "| " + cell.replace("|", "\\|") + " ");
        }
        text.append("|\n");
    }

    private static List<String> variables(List<String> values) {
        return values.stream()
                .filter(value -> VARIABLE.matcher(value).matches())
                .map(value -> VARIABLE.matcher(value).replaceFirst("$1"))
                .toList();
    }

    private static String fallback(String key, String value) {
        if (key.equals("yike.events.consumes")) {
            return "differs by service";
        }
        String withoutVariable = VARIABLE.matcher(value).replaceFirst("$2");
        return code(withoutVariable.replaceFirst("^\\[(.*)]$", "$1"));
    }

    private static String entries(String key, SortedMap<String, String> entries) {
        return entries.entrySet().stream()
                .map(entry -> code(entry.getKey().substring(key.length() + 1)) + ": " + fallback(key, entry.getValue()))
                .collect(Collectors.joining("<br>"));
    }

    private static String amountNote(String key) {
        return Arrays.stream(Amount.values())
                .filter(amount -> amount.property().equals(key))
                .map(amount -> " It has the default of " + code(amount.key()) + ", which sets it for `yike serve`.")
                .collect(Collectors.joining());
    }

    private static String names(Set<Service> services) {
        List<Service> others = Arrays.stream(Service.values())
                .filter(service -> !services.contains(service))
                .toList();
        if (others.isEmpty()) {
            return "all";
        }
        return others.size() < services.size() ? "all except " + list(others) : list(List.copyOf(services));
    }

    private static String list(List<Service> services) {
        return services.stream().map(each -> each.id.replace("-service", "")).collect(Collectors.joining(", "));
    }

    private static String in(String currency, Amount amount) {
        return amount.startingValue(Currency.getInstance(currency)).toPlainString();
    }

    private static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }
}
