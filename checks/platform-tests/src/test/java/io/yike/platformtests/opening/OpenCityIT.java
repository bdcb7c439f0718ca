package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.yike.cli.engine.Folders;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.process.Ports;
import io.yike.engines.Executables;
import io.yike.pages.Browsers;
import io.yike.platformtests.opening.InstallGuide.Step;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// From the unpacked package to the first order, a backup and a restore, with `bin/yike` and the pages alone.
/// The first orders are those of a [QuietDistrict].
/// The installation runs the commands of the install guide. Their output and screenshots are left in
/// `target/opening`. Porto also gets a [SecondDay] before its backup.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class OpenCityIT {

    private final Ports ports = new Ports();

    @TempDir
    Path folder;

    @Test
    void opensPortoBehindNginx() throws Exception {
        assumeTrue(TlsProxy.isAvailable(), "SKIPPED: nginx and openssl are not installed");
        int gateway = Ports.findFree();
        int tls = ports.take(0);
        Path example = Path.of("../../deploy/server/nginx.conf");
        try (var _ = TlsProxy.start(example, tls, gateway, folder.resolve("nginx"))) {
            open(District.PORTO, "https://localhost:" + tls, gateway);
        }
    }

    @Test
    void opensAChineseDistrict() throws Exception {
        int gateway = Ports.findFree();
        open(District.QINGLU, "http://localhost:" + gateway, gateway);
    }

    private void open(District city, String url, int port) throws Exception {
        boolean hasSecondDay = city.equals(District.PORTO);
        assumeTrue(!hasSecondDay || hasMqtt(), "SKIPPED: RabbitMQ and mosquitto_pub are not installed");
        int mqttPort = Ports.findFree();
        var mail = new GreenMail(new ServerSetup(ports.take(0), "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        Path outputs = Path.of("target", "opening", city.country()).toAbsolutePath();
        Folders.delete(outputs);
        try (var browsers = new Browsers()) {
            mail.start();
            var release = UnpackedPackage.in(folder, city.extract(folder), outputs);
            assertThat(List.of(
                            "README.md",
                            "deploy/server/yike.service",
                            "deploy/server/nginx.conf",
                            "deploy/server/Caddyfile"))
                    .allSatisfy(file -> assertThat(release.home().resolve(file)).isNotEmptyFile());
            long begin = System.nanoTime();
            Path data = release.data();
            String init = release.script(Step.INIT)
                    .replace("--name Porto", "--name " + city.name())
                    .replace("--country PT", "--country " + city.country())
                    .replace("https://yike.example.org", url);
            release.asServiceUser("init", init + " --port " + port).succeeds();
            edit(data, "\nsmtp:\n", """

                    smtp:
                      host: 127.0.0.1
                      port: %d
                      security: none
                      from: city@example.org
                    """.formatted(mail.getSmtp().getPort()));
            // By default a pickup is booked two hours ahead.
            edit(data, "\nservices:\n", "\nservices:\n  recycling-service:\n    yike.recycling.pickups.lead: 1m\n");
            if (hasSecondDay) {
                edit(data, "\nmqtt:\n", "\nmqtt:\n  url: mqtt://127.0.0.1:%1$s\n  port: %1$s\n".formatted(mqttPort));
            }

            var day = new FirstDay(city, url, browsers, mail, outputs);
            Path backup = folder.resolve("city.backup");
            try (var serve = release.asServiceUser("serve", "exec " + release.script(Step.SERVE))) {
                String printed = serve.ready();
                assertPrintsEnginesAndNoSecret(printed, data);
                try {
                    Person operator = day.createOperator(inviteOperatorOverTheApi(release, url, printed));
                    Person clerk = day.openStore(operator);
                    var quiet = new QuietDistrict(
                            city, day, CityDeadlines.of(release), clerk, day.visit(url + "/resident/", 390));
                    quiet.orderWithoutACourier(operator);
                    System.out.printf(
                            "%s: first order delivered %.0f s after yike init%n",
                            city.name(), (System.nanoTime() - begin) / 1e9);
                    Person courier = day.hireCourier(operator);
                    Person resident = day.signUpResident();
                    quiet.orderWhileTheCourierLooksAway(courier);
                    day.orderAndPayCash(resident, clerk, courier);
                    day.bookKitchen(operator, resident);
                    day.collectSofa(operator, resident);
                    day.readInTheCitysLanguage();
                    if (hasSecondDay) {
                        new SecondDay(day, operator, clerk, resident).run(release, mqttPort);
                    }
                    release.yike("backup", "--data", data, "--out", backup).succeeds();
                } finally {
                    day.closeWindows("first-day-");
                }
            }
            assertRefusals(release, data, port);

            Path restored = folder.resolve("restored");
            release.yike("restore", backup, "--data", restored).succeeds();
            try (var serve = release.yike("serve", "--data", restored)) {
                assertThat(serve.ready()).doesNotContain("invitation");
                try {
                    day.findEverythingAgain();
                } finally {
                    day.closeWindows("restored-");
                }
            }
            assertThat(browsers.complaints()).isEmpty();
        } finally {
            mail.stop();
        }
    }

    private static boolean hasMqtt() {
        return RabbitInstallation.find().isPresent()
                && Executables.find("mosquitto_pub").isPresent();
    }

    /// Opens the link that `serve` printed, then replaces it with the guide's API calls and returns the new one.
    private String inviteOperatorOverTheApi(UnpackedPackage release, String url, String printed) throws Exception {
        var secrets = new Properties();
        try (var reader = Files.newBufferedReader(release.data().resolve("secrets.properties"))) {
            secrets.load(reader);
        }
        Path environment = Files.writeString(
                release.data().resolve(".env"),
                "YIKE_PUBLIC_URL='%s'\nYIKE_OPERATOR_SECRET='%s'\n".formatted(url, secrets.getProperty("operator")));
        String curl =
                "export CURL_CA_BUNDLE='%s' no_proxy=localhost\n".formatted(folder.resolve("nginx/fullchain.pem"));
        String link = printed.replaceFirst("(?s).*\\s(\\S+invitation\\S+).*", "$1");
        assertThat(release.asServiceUser("link", curl + "curl -sSf '%s'".formatted(link))
                        .succeeds())
                .contains("type=\"password\"");

        String response = release.asServiceUser("invite", curl + release.script(Step.INVITE_OPERATOR))
                .succeeds();

        Files.delete(environment);
        assertThat(response).contains("\"link\"");
        return JsonMapper.shared().readTree(response).get("link").asString();
    }

    private static void assertPrintsEnginesAndNoSecret(String printed, Path data) throws IOException {
        assertThat(printed).contains("PostgreSQL: ", "Redis: ", "AMQP: ").doesNotContain("payment-provider");
        assertThat(Files.readAllLines(data.resolve("secrets.properties")))
                .filteredOn(line -> !line.startsWith("#"))
                .isNotEmpty()
                .noneMatch(line -> printed.contains(line.substring(line.indexOf('=') + 1)));
    }

    private static void assertRefusals(UnpackedPackage release, Path data, int port) throws Exception {
        for (String demo : List.of("up", "fuzz")) {
            assertThat(release.yike(demo, "--data", data).fails()).contains("holds a real city");
        }
        assertThat(release.yike("chaos", "--minutes", 1, "--data", data).fails())
                .contains("holds a real city");
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(release.yike("serve", "--data", data).fails()).contains("server.port");
        }
        edit(data, "pickups.lead:", "pickups.laed:");
        assertThat(release.yike("serve", "--data", data).fails()).contains("yike.recycling.pickups.laed");
        edit(data, "pickups.laed:", "pickups.lead:");
        edit(data, "\n  currency: ", "\n  currency: USD # was ");
        assertThat(release.yike("serve", "--data", data).fails()).contains("currency cannot change");
    }

    private static void edit(Path data, String text, String replacement) throws IOException {
        Path settings = data.resolve("yike.yaml");
        assertThat(settings).content().contains(text);
        Files.writeString(settings, Files.readString(settings).replace(text, replacement));
    }
}
