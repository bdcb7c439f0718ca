package io.yike.drills.check;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck;
import io.yike.demo.StackAddresses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Searches for personal data and secrets in every log and in every stored event: outboxes, parked events, dead
/// letters, and the timelines built from events.
///
/// The personal data to search for comes from the tables where it belongs, and the secrets come from the stack.
public final class Leaks implements InvariantCheck {

    private static final int PRIVACY_INVARIANT = 6;
    private static final int MAX_REPORTED_LEAKS = 20;

    private static final Map<String, List<String>> PHONES = Map.of(
            "order-service",
            List.of(
                    "select recipient_phone from order_contact where recipient_phone is not null",
                    "select payer_phone from order_contact where payer_phone is not null"),
            "dispatch-service",
            List.of("select phone from courier where phone is not null"),
            "booking-service",
            List.of("select phone from visit where phone is not null"));

    private static final Map<String, List<String>> ADDRESSES = Map.of(
            "order-service", List.of("select address from order_contact where address is not null"),
            "booking-service", List.of("select address from visit"),
            "recycling-service", List.of("select address from pickup where address is not null"));

    /// The types of the events that describe a public place, and their fields that may have its address.
    private static final Pattern LISTING =
            Pattern.compile("(store\\.listed|facility\\.listed|recycling\\.point_listed|outlet\\.doubted)\\.v1");

    private static final Pattern LISTED_FIELD = textField("name|secondName|address|secondAddress");

    /// The name of a public place in any other event.
    private static final Pattern PLACE_NAME = textField("(store|facility)(Second)?Name");

    private static final Map<String, List<String>> CODES = Map.of(
            "recycling-service",
            List.of("select code from drop_off"),
            "order-service",
            List.of("select digits from pickup_code"),
            "dispatch-service",
            List.of("select bag_code from delivery", "select recipient_code from delivery"));

    /// Queries for the stored events, in the tables that every service has.
    private static final Map<String, String> EVENT_TABLES = Map.of(
            "outbox_event", "select type || data || coalesce(last_error, '') from outbox_event",
            "outbox_published", "select type || data from outbox_published",
            "parked_event", "select body || reason from parked_event",
            "dead_letter", "select body || error from dead_letter");

    private static final Map<String, Map<String, String>> OTHER_TABLES = Map.of(
            "order-service",
            Map.of(
                    "timeline_entry", "select entry::text from timeline_entry",
                    "routing_attempt", "select candidates::text from routing_attempt"),
            "dispatch-service",
            Map.of("delivery_change", "select to_jsonb(change)::text from delivery_change change"),
            "webhook-service",
            Map.of("published_event", "select type || data from published_event"));

    private final Map<String, DatabaseAddress> databases;
    private final Collection<String> secrets;
    private final Path logs;

    private Leaks(Map<String, DatabaseAddress> databases, Collection<String> secrets, Path logs) {
        this.databases = databases;
        this.secrets = List.copyOf(secrets);
        this.logs = logs;
    }

    /// A check of a running stack.
    ///
    /// @param providerKey the sandbox payment provider's API key
    /// @param logs the folder with the log of each part
    public static Leaks of(StackAddresses stack, String providerKey, Path logs) {
        List<String> secrets = new ArrayList<>(List.of(
                providerKey, stack.operator().clientSecret(), stack.platform().clientSecret()));
        Map<String, DatabaseAddress> databases = new LinkedHashMap<>();
        stack.databases().forEach((service, database) -> {
            databases.put(service, database);
            secrets.add(database.password());
        });
        return new Leaks(databases, secrets, logs);
    }

    static Leaks in(Map<String, DatabaseAddress> databases, Collection<String> secrets, Path logs) {
        return new Leaks(databases, secrets, logs);
    }

    @Override
    public List<Invariant> check() {
        try {
            MultiStringSearch search = buildSearch();
            return List.of(
                    invariant(
                            "No log has a phone number, an address, a code, a secret or a token in it",
                            search,
                            inLogs(search)),
                    invariant(
                            "No event has a phone number, an address, a code, a secret or a token in it",
                            search,
                            inEvents(search)));
        } catch (SQLException | IOException e) {
            throw new IllegalStateException("logs and events cannot be searched: " + e.getMessage(), e);
        }
    }

    private static Invariant invariant(String statement, MultiStringSearch search, Set<String> violations) {
        return new Invariant(
                PRIVACY_INVARIANT,
                Harm.CONTRADICTED,
                statement,
                search.count(),
                violations.stream().limit(MAX_REPORTED_LEAKS).toList());
    }

    private MultiStringSearch buildSearch() throws SQLException {
        List<String> texts = new ArrayList<>(secrets);
        List<String> addresses = new ArrayList<>();
        List<String> codes = new ArrayList<>();
        for (Map.Entry<String, DatabaseAddress> service : databases.entrySet()) {
            try (Database database = Database.open(service.getValue())) {
                for (String sql : PHONES.getOrDefault(service.getKey(), List.of())) {
                    texts.addAll(database.rows(sql, row -> row.text(1)));
                }
                for (String sql : ADDRESSES.getOrDefault(service.getKey(), List.of())) {
                    addresses.addAll(database.rows(sql, row -> row.text(1)));
                }
                for (String sql : CODES.getOrDefault(service.getKey(), List.of())) {
                    codes.addAll(database.rows(sql, row -> row.text(1)));
                }
            }
        }
        return new MultiStringSearch(texts, addresses, codes);
    }

    private Set<String> inEvents(MultiStringSearch search) throws SQLException {
        Set<String> found = new TreeSet<>();
        for (Map.Entry<String, DatabaseAddress> service : databases.entrySet()) {
            Map<String, String> tables = new LinkedHashMap<>(EVENT_TABLES);
            tables.putAll(OTHER_TABLES.getOrDefault(service.getKey(), Map.of()));
            try (Database database = Database.open(service.getValue())) {
                for (Map.Entry<String, String> table : tables.entrySet()) {
                    for (String text : database.rows(table.getValue(), row -> row.text(1))) {
                        inEvent(search, text)
                                .forEach(leak ->
                                        found.add(service.getKey() + " " + table.getKey() + " has " + masked(leak)));
                    }
                }
            }
        }
        return found;
    }

    /// A resident may live at the address of a store, a facility or a recycling point. That address is no leak in the
    /// fields that describe the place, but it is one everywhere else.
    private static Set<String> inEvent(MultiStringSearch search, String event) {
        Set<String> found = new TreeSet<>(search.in(event));
        if (found.removeIf(search::isAddress)) {
            Pattern publicField = LISTING.matcher(event).find() ? LISTED_FIELD : PLACE_NAME;
            found.addAll(search.in(publicField.matcher(event).replaceAll("")));
        }
        return found;
    }

    private static Pattern textField(String names) {
        return Pattern.compile("\"(" + names + ")\"\\s*:\\s*\"([^\"\\\\]|\\\\.)*+\"");
    }

    /// Searches the log files for leaks. It reads line by line, so that a log of any size can be searched.
    private Set<String> inLogs(MultiStringSearch search) throws IOException {
        if (!Files.isDirectory(logs)) {
            return Set.of();
        }
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.list(logs)) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".log")).toList()) {
                try (BufferedReader lines =
                        new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                        search.in(line).forEach(leak -> found.add(file.getFileName() + " has " + masked(leak)));
                    }
                }
            }
        }
        return found;
    }

    /// Masks a leaked value, and shows only enough to find it, because the report is itself a log.
    private static String masked(String leak) {
        if (leak.contains("token")) {
            return leak;
        }
        int shown = Math.min(4, leak.length() / 2);
        return "'" + leak.substring(0, shown) + "…' (" + leak.length() + " characters)";
    }
}
