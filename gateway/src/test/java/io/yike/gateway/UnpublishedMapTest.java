package io.yike.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.osm.ExtractWriter;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/// Tests a gateway that must not publish its extract.
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
@Tag("extended")
@Tag("release")
class UnpublishedMapTest {

    private static final Path EXTRACT = Path.of("target", "unpublished.osm.pbf");

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry properties) {
        properties.add("YIKE_STREETS", EXTRACT::toString);
        properties.add("YIKE_MAP_PUBLISH_EXTRACT", () -> "false");
        properties.add("YIKE_ISSUER_URI", () -> Issuer.NAME);
        String unusedRedis = "redis://127.0.0.1:" + Upstream.refusingUri().replaceAll(".*:", "");
        properties.add("YIKE_REDIS_URL", () -> unusedRedis);
    }

    @Test
    void describesTheExtractButServesNoStreet(@LocalServerPort int port) throws IOException {
        ExtractWriter.grid(40, 116.3, 11, 100).write(EXTRACT);
        var browser = new GatewayClient(port);

        JsonNode about = browser.get("/map/about.json").json();

        assertThat(about.path("streets").asInt()).isEqualTo(22);
        assertThat(about.path("unpublished").asBoolean()).isTrue();
        assertThat(browser.get("/map/settings.json").status()).isEqualTo(200);
        assertThat(browser.get("/map/streets.geojson").status()).isEqualTo(404);
        assertThat(browser.get("/map/tiles/15/0/0.json").status()).isEqualTo(404);
        assertThat(browser.post("/map/corners", new byte[1]).status()).isEqualTo(404);
    }
}
