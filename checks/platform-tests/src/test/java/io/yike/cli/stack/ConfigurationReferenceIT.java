package io.yike.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.build.GeneratedPage;
import io.yike.cli.settings.ServiceCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the configuration reference against the services' jars, without starting a service. With
/// `-Dyike.write=true` it first rewrites the generated part of the page.
class ConfigurationReferenceIT {

    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final GeneratedPage PAGE =
            new GeneratedPage(CHECKOUT.resolve("docs/operate/configuration.md"), ConfigurationReferenceIT.class);
    private static final Map<Service, ServiceCatalog> CATALOGS = new EnumMap<>(Service.class);

    @BeforeAll
    static void readTheServices(@TempDir Path folder) throws IOException, StartFailed {
        var programs = ServicePrograms.unpack(new Installation(CHECKOUT), new DataFolder(folder));
        for (var service : Service.values()) {
            CATALOGS.put(service, ServiceCatalog.of(programs.classPath(service)));
        }
        PAGE.writeIfRequested(reference().markdown());
    }

    @Test
    void isUpToDate() throws IOException {
        PAGE.assertUpToDate(reference().markdown());
    }

    @Test
    void explainsEveryProperty() throws IOException {
        assertThat(reference().keysWithoutMeaning())
                .as("Keys without a @param comment in their record or a text in PropertyMeanings")
                .isEmpty();
    }

    @Test
    void namesEveryVariable() throws IOException {
        String page = Files.readString(PAGE.file());

        assertThat(CATALOGS.values().stream().flatMap(catalog -> catalog.variables().stream()))
                .isNotEmpty()
                .allMatch(variable -> page.contains("`" + variable + "`"));
    }

    @Test
    void namesEveryGeneratedSecret(@TempDir Path folder) throws IOException {
        Path file = folder.resolve(Secrets.FILE);
        Secrets.in(file).generateAll();
        var secrets = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            secrets.load(in);
        }
        String introduction = PAGE.handWritten();

        assertThat(secrets.stringPropertyNames()).isNotEmpty().allMatch(key -> introduction.contains("`" + key + "`"));
    }

    @Test
    void acceptsAPropertyThatOnlyAPlaceholderNames() {
        ServiceCatalog store = Objects.requireNonNull(CATALOGS.get(Service.STORE));

        assertThat(store.hasProperty("yike.store.supply-poll")).isTrue();
        assertThat(store.hasVariable("YIKE_DEADLINES_POLL")).isTrue();
        assertThat(store.hasProperty("yike.store.supply-pol")).isFalse();
    }

    private static ConfigurationReference reference() throws IOException {
        return new ConfigurationReference(CATALOGS, new PropertyMeanings(CHECKOUT));
    }
}
