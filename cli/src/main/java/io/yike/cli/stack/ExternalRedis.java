package io.yike.cli.stack;

import io.yike.cli.engine.RedisConnection;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The operator's own Redis: one server, or the primary that Sentinel names. The settings are read as the
/// services read them, so `SPRING_DATA_REDIS_*` variables come first.
public final class ExternalRedis {

    static final String PASSWORD = "YIKE_REDIS_PASSWORD";
    private static final String SENTINEL_PASSWORD = "YIKE_REDIS_SENTINEL_PASSWORD";

    private static final URI DEFAULT_URL = URI.create("redis://127.0.0.1:6379");
    private static final Duration SENTINEL_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, String> environment;
    private final URI url;
    private final List<String> sentinels;
    private final String master;
    private final String password;
    private final String sentinelPassword;

    private ExternalRedis(
            Function<Setting, String> settings,
            Function<String, Optional<String>> secrets,
            Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
        this.url = settings.apply(Setting.REDIS).isEmpty() ? DEFAULT_URL : URI.create(settings.apply(Setting.REDIS));
        this.sentinels = Stream.of(spring("SENTINEL_NODES", settings.apply(Setting.REDIS_SENTINELS))
                        .split(",", -1))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .toList();
        this.master = spring("SENTINEL_MASTER", settings.apply(Setting.REDIS_SENTINEL_MASTER));
        this.password = variable(PASSWORD, secrets.apply("redis-password").orElse(""));
        this.sentinelPassword = variable(
                SENTINEL_PASSWORD, secrets.apply("redis-sentinel-password").orElse(""));
    }

    /// The Redis that the settings name; empty if Yike runs its own.
    public static Optional<ExternalRedis> of(Settings settings, Secrets secrets, Map<String, String> environment) {
        return Optional.of(new ExternalRedis(settings::get, secrets::find, environment))
                .filter(redis -> settings.find(Setting.REDIS).isPresent() || !redis.sentinels.isEmpty());
    }

    /// The Redis that the services' variables name, for an installation without a data folder.
    public static Optional<ExternalRedis> named(Map<String, String> environment) {
        Function<Setting, String> settings =
                setting -> environment.getOrDefault(setting.variable(), setting.fallback());
        return Optional.of(new ExternalRedis(settings, _ -> Optional.empty(), environment))
                .filter(redis -> !settings.apply(Setting.REDIS).isEmpty() || !redis.sentinels.isEmpty());
    }

    /// Logs in to the primary, and describes where it is.
    public String check() throws IOException {
        String address = primary();
        call(address, "PING");
        return sentinels.isEmpty()
                ? address + ", from redis.url"
                : "%s, which Sentinel names as the primary of %s".formatted(address, master);
    }

    /// Runs one command on the primary, and returns the values of its reply.
    public List<String> call(List<String> command) throws IOException {
        return call(primary(), command.toArray(String[]::new));
    }

    URI url() {
        return url;
    }

    /// The services' variables for the passwords that are not in the URL.
    Map<String, String> passwords() {
        return Map.of(PASSWORD, password, SENTINEL_PASSWORD, sentinelPassword);
    }

    private List<String> call(String address, String... command) throws IOException {
        String login = Objects.requireNonNullElse(url.getUserInfo(), "");
        int colon = login.indexOf(':');
        String path = Objects.requireNonNullElse(url.getPath(), "");
        String database = path.length() > 1 ? path.substring(1) : spring("DATABASE", "");
        try (var redis = RedisConnection.open(address, usesTls(), TIMEOUT)) {
            redis.logIn(
                    spring("USERNAME", login.substring(0, Math.max(0, colon))),
                    spring("PASSWORD", password.isEmpty() ? login.substring(colon + 1) : password));
            if (!database.isEmpty()) {
                redis.call("SELECT", database);
            }
            return redis.call(command);
        } catch (IOException e) {
            throw new IOException("a request to Redis at %s failed: %s".formatted(address, e.getMessage()), e);
        }
    }

    private String primary() throws IOException {
        if (sentinels.isEmpty()) {
            return url.getHost() + ":" + (url.getPort() < 0 ? DEFAULT_URL.getPort() : url.getPort());
        }
        var failures = new ArrayList<String>();
        for (String address : sentinels) {
            try (var sentinel = RedisConnection.open(address, usesTls(), SENTINEL_TIMEOUT)) {
                sentinel.logIn(spring("SENTINEL_USERNAME", ""), spring("SENTINEL_PASSWORD", sentinelPassword));
                List<String> hostAndPort = sentinel.call("SENTINEL", "get-master-addr-by-name", master);
                if (!hostAndPort.isEmpty()) {
                    return String.join(":", hostAndPort);
                }
                failures.add(address + ": it monitors no such name");
            } catch (IOException e) {
                failures.add(address + ": " + e.getMessage());
            }
        }
        throw new IOException(
                "no Sentinel names the primary of %s (%s)".formatted(master, String.join("; ", failures)));
    }

    private boolean usesTls() {
        return "rediss".equals(url.getScheme()) || Boolean.parseBoolean(spring("SSL_ENABLED", ""));
    }

    private String spring(String name, String fallback) {
        return variable("SPRING_DATA_REDIS_" + name, fallback);
    }

    private String variable(String name, String fallback) {
        String value = environment.getOrDefault(name, "");
        return value.isBlank() ? fallback : value;
    }
}
