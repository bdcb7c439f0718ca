package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.Ports;
import io.yike.engines.Executables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// An nginx with the package's example configuration and a self-signed certificate for localhost.
record TlsProxy(Process process) implements AutoCloseable {

    static boolean isAvailable() {
        return Executables.find("nginx").isPresent()
                && Executables.find("openssl").isPresent();
    }

    /// Starts nginx with the example configuration. It replaces only the host name and the certificate, as an
    /// operator would, and the ports.
    static TlsProxy start(Path example, int port, int gateway, Path folder) throws Exception {
        Files.createDirectories(folder);
        Process openssl = new ProcessBuilder(
                        "sh",
                        "-c",
                        "openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=localhost"
                                + " -keyout privkey.pem -out fullchain.pem 2>openssl.txt")
                .directory(folder.toFile())
                .start();
        assertThat(openssl.waitFor()).isZero();
        String site = Files.readString(example)
                .replace("/etc/letsencrypt/live/yike.example.org", folder.toString())
                .replace("yike.example.org", "localhost")
                .replace("127.0.0.1:8080", "127.0.0.1:" + gateway)
                .replace("listen 80;", "listen 127.0.0.1:" + new Ports().take(0) + ";")
                .replace("listen 443 ", "listen 127.0.0.1:" + port + " ");
        Path configuration = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid pid;
                events {}
                http {
                  access_log off;
                  client_body_temp_path body;
                  proxy_temp_path proxy;
                  fastcgi_temp_path fastcgi;
                  uwsgi_temp_path uwsgi;
                  scgi_temp_path scgi;
                %s
                }
                """.formatted(site));
        String nginx = Executables.find("nginx").orElseThrow().toString();
        Path errors = folder.resolve("errors.txt");
        Process process = new ProcessBuilder(
                        nginx, "-p", folder.toString(), "-c", configuration.toString(), "-e", "stderr")
                .redirectErrorStream(true)
                .redirectOutput(errors.toFile())
                .start();
        await().until(() -> !process.isAlive() || HealthProbe.accepts("127.0.0.1", port, Duration.ofSeconds(1)));
        assertThat(process.isAlive()).as(Files.readString(errors)).isTrue();
        return new TlsProxy(process);
    }

    @Override
    public void close() {
        process.destroy();
    }
}
