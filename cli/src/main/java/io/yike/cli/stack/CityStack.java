package io.yike.cli.stack;

import io.yike.cli.ClientCredentials;
import io.yike.cli.engine.MqttListener;
import io.yike.cli.engine.PostgresServer.Strategy;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.process.Part;
import io.yike.cli.process.Ports;
import io.yike.cli.process.Supervisor;
import io.yike.cli.settings.InvalidSettings;
import io.yike.cli.settings.LocaleEncoding;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.engines.Binaries;
import io.yike.engines.InstalledEngines;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// Runs a real city from its settings, in the production profile.
public final class CityStack {

    private static final int REDIS_PORT = 6379;

    private final Installation installation;
    private final DataFolder data;
    private final Settings settings;
    private final Map<String, String> environment;
    private final Narrator narrator;
    private final Supervisor supervisor;
    private final Ports ports = new Ports();

    /// @param environment this process's environment variables
    public CityStack(
            Path checkout, DataFolder data, Settings settings, Map<String, String> environment, Narrator narrator) {
        this.installation = new Installation(checkout);
        this.data = data;
        this.settings = settings;
        this.environment = Map.copyOf(environment);
        this.narrator = narrator;
        this.supervisor = new Supervisor(data.records(), narrator);
    }

    /// Checks the settings, starts everything, and waits until each part is healthy.
    ///
    /// @return a client of the gateway with the operator's rights
    /// @throws StartFailed if a part is not healthy; what runs by then goes on until [#stop()]
    /// @throws InvalidSettings before anything is started
    public GatewayClient start(Layout layout) throws IOException, StartFailed {
        settings.requireReadableStreets();
        settings.requireReadableKeys();
        settings.requireChoices();
        var services = new EnumMap<Service, List<URI>>(Service.class);
        URI gateway = ServicePrograms.exactly(settings.port(), Setting.PORT.key(), ports);
        services.put(Service.GATEWAY, List.of(gateway));
        Optional<Integer> mqttPort = takeMqttPort();
        var programs = ServicePrograms.unpack(installation, data);
        SettingsCheck.run(settings, environment, programs);
        Secrets secrets = secrets();
        var additions = new CityVariables(settings, secrets, environment);
        for (var service : Service.values()) {
            // Builds each service's variables once, so that a missing secret or a value that cannot be
            // encoded stops the start before the engines run.
            LocaleEncoding.current().requireEncodable(additions.of(service, uri -> uri));
        }
        additions.overrides().forEach(narrator::note);

        var binaries = new Binaries(installation.cache(data), InstalledEngines.find());
        // A checkout's programs are shared with other data folders, whose engines may be running.
        if (installation.isPacked()) {
            binaries.deleteOtherVersions();
        }
        var postgres = Postgres.of(settings, binaries, data, secrets, ports);
        var engines = new ArrayList<Part>(postgres.engine().stream().toList());
        narrator.note("PostgreSQL: " + postgres.description());
        URI redis = redis(binaries, secrets, engines);
        for (var service : Service.withUris()) {
            services.put(service, ServicePrograms.addresses(service, 1, ports, narrator));
        }
        var broker = broker(secrets);
        if (mqttPort.isPresent()) {
            URI recyclingService =
                    Objects.requireNonNull(services.get(Service.RECYCLING)).getFirst();
            broker = broker.withMqtt(new MqttListener(mqttPort.get(), recyclingService));
        }
        narrator.note("AMQP: " + broker.why());
        FolderKind.CITY.record(data, settings.city().currency().getCurrencyCode());
        requireHealthy(broker.begin(supervisor, engines));

        List<ServicePart> parts = programs.parts(new Variables(
                secrets,
                postgres.databases(secrets, postgres.engine().isPresent() ? Strategy.FILE_COPY : Strategy.WAL_LOG),
                services,
                broker.address(),
                redis,
                data,
                Wiring.DIRECT,
                additions));
        requireHealthy(
                layout instanceof Layout.OneProcess shared
                        ? supervisor.begin(List.of(new OneProcessPart(parts, shared, data)))
                        : supervisor.begin(parts, ServicePrograms.STARTED_AT_ONCE));
        return new GatewayClient(gateway, new ClientCredentials("operator", secrets.get("operator")));
    }

    /// Stops all parts, in reverse order of their start.
    public void stop() {
        supervisor.stop();
        ports.close();
    }

    /// Loads the secrets. A missing file is an error, because newly generated secrets would not open the existing
    /// databases.
    private Secrets secrets() throws IOException, StartFailed {
        if (Files.notExists(data.of(Secrets.FILE))) {
            throw new StartFailed(data.of(Secrets.FILE) + " is missing; restore it from a backup");
        }
        return data.secrets();
    }

    private URI redis(Binaries binaries, Secrets secrets, List<Part> engines) throws IOException, StartFailed {
        Optional<ExternalRedis> externalRedis = ExternalRedis.of(settings, secrets, environment);
        if (externalRedis.isEmpty()) {
            var engine = new RedisEngine(
                    binaries, data.of("redis"), data.log("redis"), ports.take(REDIS_PORT), secrets.get("redis"));
            engines.add(engine);
            narrator.note("Redis: " + binaries.describeRedis());
            return engine.uri();
        }
        try {
            narrator.note("Redis: " + externalRedis.get().check());
        } catch (IOException e) {
            // Redis may still be loading its data, or the services trust a certificate that this process does not.
            if (!(e.getCause() instanceof SSLException
                    || String.valueOf(e.getMessage()).contains("LOADING"))) {
                throw new StartFailed(e.getMessage() + "; check the section redis of " + Settings.FILE);
            }
            narrator.note("Redis: not checked, because " + e.getMessage());
        }
        return externalRedis.get().url();
    }

    private Broker broker(Secrets secrets) throws IOException, StartFailed {
        var variables = new HashMap<>(settings.variables());
        variables.put("YIKE_AMQP_PASSWORD", environment.getOrDefault("YIKE_AMQP_PASSWORD", secrets.get("amqp")));
        return Broker.choose(variables, RabbitInstallation.find(), data, secrets, ports);
    }

    /// Takes the port before any is chosen for a part, which could otherwise get it.
    private Optional<Integer> takeMqttPort() throws IOException, StartFailed {
        // MQTT is added only to a broker that this stack runs. The operator configures an external RabbitMQ.
        if (settings.find(Setting.MQTT_URL).isEmpty()
                || settings.find(Setting.RABBITMQ).isPresent()) {
            return Optional.empty();
        }
        int port = Integer.parseInt(settings.get(Setting.MQTT_PORT));
        return Optional.of(
                ServicePrograms.exactly(port, Setting.MQTT_PORT.key(), ports).getPort());
    }

    private void requireHealthy(Supervisor.Startup startup) throws StartFailed {
        if (!startup.allHealthy()) {
            throw StartFailed.of(supervisor);
        }
    }
}
