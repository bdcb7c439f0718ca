package io.yike.kit.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the PostgreSQL primary among the hosts of a JDBC URL, and notices when another server takes its place.
///
/// It polls each host on a connection of its own. A promotion starts a higher timeline, so the new primary is
/// recognised even while the former one is frozen or still accepts writes.
final class PrimaryWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PrimaryWatch.class);

    private static final Pattern URL = Pattern.compile("(jdbc:postgresql://)([^/]+)(/.*)");
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// The JDBC options for polling a host. They are appended to the URL and override its own options.
    private static final String PROBE_OPTIONS = "targetServerType=any&connectTimeout=3&socketTimeout=3";

    /// SQL that returns the server's timeline from the name of its current WAL file, or 0 on a standby. It also
    /// returns the addresses of both ends of the connection, and needs no privileges.
    private static final String TIMELINE = """
            SELECT CASE WHEN pg_is_in_recovery() THEN 0
                        ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint END,
                   concat(host(inet_client_addr()), ' to ', host(inet_server_addr()))""";

    private final Properties properties;
    private final List<Thread> threads = new ArrayList<>();
    private volatile Term term;
    private volatile boolean isClosed;
    private Runnable onFailover = () -> {};
    private long timeline;
    private @Nullable String addresses;
    private boolean isPrimaryAvailable;

    /// The period during which one server is the primary.
    /// @param url the JDBC URL of that server, or the configured URL until a primary is found
    /// @param number the number of failovers before this period
    record Term(String url, int number) {}

    PrimaryWatch(String url, Properties properties) {
        this.properties = properties;
        this.term = new Term(url, 0);
    }

    /// One URL for each host, or none if the URL has another form.
    static List<String> hostUrls(String url) {
        var parts = URL.matcher(url);
        if (!parts.matches()) {
            return List.of();
        }
        return Pattern.compile(",")
                .splitAsStream(String.valueOf(parts.group(2)))
                .map(host -> parts.group(1) + host + parts.group(3))
                .toList();
    }

    /// Starts polling each host.
    /// @param listener the callback that runs after each failover
    synchronized void start(Runnable listener) {
        onFailover = listener;
        for (String url : hostUrls(term.url())) {
            threads.add(Thread.ofVirtual().name("primary-watch").start(() -> watch(url)));
        }
    }

    Term term() {
        return term;
    }

    boolean hasEnded(Term earlier) {
        return earlier.number() != term.number();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
    }

    private void watch(String url) {
        String probeUrl = url + (url.contains("?") ? "&" : "?") + PROBE_OPTIONS;
        try {
            while (!isClosed) {
                try (Connection connection = DriverManager.getConnection(probeUrl, properties)) {
                    while (!isClosed) {
                        poll(url, connection);
                        Thread.sleep(INTERVAL);
                    }
                } catch (SQLException failure) {
                    log.debug("Polling PostgreSQL at {} failed: {}", host(url), failure.getMessage());
                    observe(url, 0);
                    Thread.sleep(INTERVAL);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll(String url, Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(TIMELINE)) {
            row.next();
            observe(url, row.getLong(1));
            observeAddresses(url, String.valueOf(row.getString(2)));
        }
    }

    /// Ends the term if the primary or this instance has a new IP address. No packet reaches the old connections, so
    /// they would hang until their socket timeout.
    synchronized void observeAddresses(String url, String current) {
        if (!url.equals(term.url())) {
            return;
        }
        if (addresses != null && !addresses.equals(current)) {
            log.warn("Connections to PostgreSQL now go from {}; closing the old connections", current);
            beginTerm(url);
        }
        addresses = current;
    }

    private void beginTerm(String url) {
        addresses = null;
        term = new Term(url, term.number() + 1);
        onFailover.run();
    }

    /// Processes the result of polling one host, and switches to the host if it is the new primary.
    /// @param hostTimeline the host's timeline; 0 if it is a standby or unavailable
    synchronized void observe(String url, long hostTimeline) {
        boolean isCurrent = url.equals(term.url());
        if (hostTimeline == 0) {
            isPrimaryAvailable &= !isCurrent;
            return;
        }
        // Ignore another host with a lower timeline, which is a former primary. With an equal one it is a
        // second address of the primary, used only if the first is unavailable.
        if (!isCurrent && hostTimeline <= timeline && (hostTimeline < timeline || isPrimaryAvailable)) {
            return;
        }
        if (timeline == 0) {
            term = new Term(url, term.number());
        } else if (!isCurrent || hostTimeline != timeline) {
            log.warn(
                    "PostgreSQL failed over to {} (timeline {}); closing the old connections", host(url), hostTimeline);
            beginTerm(url);
        }
        timeline = hostTimeline;
        isPrimaryAvailable = true;
    }

    /// Extracts the host for logs, because the full URL may contain a password.
    private static String host(String url) {
        return URL.matcher(url).replaceFirst("$2");
    }
}
