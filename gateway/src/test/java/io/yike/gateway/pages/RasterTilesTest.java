package io.yike.gateway.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RasterTilesTest {

    private static final String GROUND = "https://t{s}.tiles.example/DataServer?T=vec_w&x={x}&y={y}&l={z}&tk=KEY";
    private static final String NAMES = "http://names.example:8081/a,b/{z}/{x}/{y}.png";

    @ParameterizedTest
    @ValueSource(strings = {" ", ",", ", "})
    void allowsImagesFromExactlyTheTileServers(String separator) {
        var raster = new RasterTiles(GROUND + separator + NAMES, "01", "© Example", "wgs84", 18, true);

        assertThat(raster.describe().tiles()).containsExactly(GROUND, NAMES);
        assertThat(raster.imageSources())
                .isEqualTo(" https://t0.tiles.example https://t1.tiles.example http://names.example:8081");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tiles.example/{z}/{x}/{y}",
                "https://tiles.example/{z}/{x}?tk=KEY",
                "https://tiles.example/{z}/{x}/{y}?tk={key}",
                "https://tiles.example;script-src/{z}/{x}/{y}"
            })
    void refusesAnUnusableUrlWithoutRepeatingIt(String url) {
        assertThatThrownBy(() -> new RasterTiles(url, "abc", "© Example", "wgs84", 18, true))
                .hasMessageStartingWith("YIKE_MAP_TILES must be")
                .hasMessageNotContaining("tiles.example");
    }

    @Test
    void needsACreditAndAKnownDatum() {
        assertThatThrownBy(() -> new RasterTiles(GROUND, "abc", "", "wgs84", 18, true))
                .hasMessageContaining("YIKE_MAP_CREDIT");
        assertThatThrownBy(() -> new RasterTiles(GROUND, "abc", "© Example", "bd09", 18, true))
                .hasMessageContaining("YIKE_MAP_DATUM");
    }
}
