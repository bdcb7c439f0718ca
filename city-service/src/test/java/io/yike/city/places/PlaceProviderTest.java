package io.yike.city.places;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.serverError;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.yike.city.addresses.AddressStyle;
import io.yike.city.addresses.Place;
import io.yike.city.addresses.Place.Kind;
import io.yike.facts.CityFacts;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PlaceProviderTest {

    private static final AddressStyle STYLE = new AddressStyle("PT", "");
    private static final Coordinate SHANGHAI = new Coordinate(31.2304, 121.4737);
    private static final Duration AMPLE = Duration.ofSeconds(60);

    @RegisterExtension
    static final WireMockExtension SERVER = WireMockExtension.newInstance()
            .options(options().bindAddress("127.0.0.1").dynamicPort())
            .build();

    private final CircuitBreakerRegistry breakers = CircuitBreakerRegistry.ofDefaults();

    private PlaceProvider provider(String name, String key, Duration timeout) {
        var bounds = name.equals("amap")
                ? new CityFacts.Bounds(31.1, 121.4, 31.3, 121.7)
                : new CityFacts.Bounds(41.1, -8.7, 41.2, -8.5);
        var facts = new CityFacts(
                "City",
                "",
                "PT",
                Currency.getInstance("EUR"),
                ZoneOffset.UTC,
                List.of("en"),
                Optional.empty(),
                Optional.of(bounds),
                "wgs84");
        String url = "http://127.0.0.1:" + SERVER.getPort() + "/";
        return new PlaceProvider(new PlaceSettings(name, url, key, "310000", timeout, 1_000), facts, breakers);
    }

    @Test
    void convertsAmapsTipsAndSkipsThoseWithoutAPointInTheCity() {
        SERVER.stubFor(get(urlPathEqualTo("/v3/assistant/inputtips"))
                .withQueryParam("keywords", equalTo("桂影里3# A&B+C"))
                .withQueryParam("key", equalTo("secret"))
                .withQueryParam("city", equalTo("310000"))
                .withQueryParam("location", equalTo("121.478223,31.228458"))
                .willReturn(okJson("""
                        {"status": "1", "tips": [
                          {"name": "桂影里", "address": [], "typecode": "120302", "location": "121.478223,31.228458"},
                          {"name": "桂影", "address": [], "location": []},
                          {"name": "北京桂影里", "address": "长安街", "location": "116.39,39.90"}]}""")));

        List<Place> places = provider("amap", "secret", AMPLE).search("桂影里3# A&B+C", SHANGHAI, STYLE);

        assertThat(places)
                .extracting(Place::name, Place::address, Place::kind)
                .containsExactly(tuple("桂影里", "", Kind.ESTATE));
        assertThat(places.getFirst().point().metresTo(SHANGHAI)).isLessThan(1);
    }

    @Test
    void dropsTheRegionFromAmapsAddressOfAPoint() {
        SERVER.stubFor(get(urlPathEqualTo("/v3/geocode/regeo")).willReturn(okJson("""
                {"status": "1", "regeocode": {"formatted_address": "上海市黄浦区南京东路街道人民大道200号",
                 "addressComponent": {"province": "上海市", "city": [], "district": "黄浦区", "township": "南京东路街道"}}}""")));

        assertThat(provider("amap", "secret", AMPLE).lookUp(SHANGHAI, STYLE))
                .extracting(Place::name, Place::point)
                .containsExactly(tuple("人民大道200号", SHANGHAI));
    }

    @Test
    void readsPhotonsHousesAndStreets() {
        String features = """
                {"features": [
                  {"properties": {"street": "Rua das Flores", "housenumber": "12", "type": "house"},
                   "geometry": {"coordinates": [-8.612, 41.144]}},
                  {"properties": {"name": "Rua das Flores", "osm_key": "highway"},
                   "geometry": {"coordinates": [-8.613, 41.143]}},
                  {"properties": {"name": "Porto", "type": "city"}, "geometry": {"coordinates": [-8.61, 41.15]}}]}""";
        SERVER.stubFor(get(urlPathEqualTo("/api"))
                .withQueryParam("q", equalTo("flores 12"))
                .withQueryParam("bbox", equalTo("-8.900000,40.900000,-8.300000,41.400000"))
                .willReturn(okJson(features)));
        SERVER.stubFor(get(urlPathEqualTo("/reverse"))
                .withQueryParam("lon", equalTo("-8.612000"))
                .willReturn(okJson(features)));
        PlaceProvider photon = provider("photon", "", AMPLE);

        assertThat(photon.search("flores 12", null, STYLE))
                .extracting(Place::name, Place::kind)
                .containsExactly(tuple("Rua das Flores 12", Kind.HOUSE), tuple("Rua das Flores", Kind.STREET));
        assertThat(photon.lookUp(new Coordinate(41.144, -8.612), STYLE)).hasSize(2);
    }

    @Test
    void stopsCallingAProviderThatFails() {
        PlaceProvider amap = provider("amap", "secret", AMPLE);
        var overQuota = okJson("{\"status\": \"0\", \"info\": \"DAILY_QUERY_OVER_LIMIT\", \"infocode\": \"10003\"}");

        for (var failure : List.of(overQuota, serverError(), ok("<html>"), ok(""), overQuota, overQuota, overQuota)) {
            SERVER.stubFor(get(urlPathEqualTo("/v3/assistant/inputtips")).willReturn(failure));
            assertThat(amap.search("桂影里", null, STYLE)).isEmpty();
        }

        CircuitBreaker.Metrics calls =
                breakers.circuitBreaker("address-provider").getMetrics();
        assertThat(calls.getNumberOfFailedCalls()).isEqualTo(5);
        assertThat(calls.getNumberOfNotPermittedCalls()).isEqualTo(2);
    }

    @Test
    void givesUpOnASlowProvider() {
        SERVER.stubFor(get(urlPathEqualTo("/api"))
                .willReturn(okJson("{\"features\": []}").withFixedDelay(30_000)));

        assertThat(provider("photon", "", Duration.ofMillis(100)).search("flores", null, STYLE))
                .isEmpty();
        assertThat(breakers.circuitBreaker("address-provider").getMetrics().getNumberOfFailedCalls())
                .isEqualTo(1);
    }

    @Test
    void namesAMissingOrWrongSettingAtStartUp() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> provider("amap", "", AMPLE))
                .withMessageContaining("YIKE_PLACES_KEY");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> provider("baidu", "", AMPLE))
                .withMessageContaining("none, amap or photon");
    }
}
