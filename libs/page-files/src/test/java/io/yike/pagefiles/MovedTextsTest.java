package io.yike.pagefiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.facts.LanguageFiles;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MovedTextsTest {

    @Test
    void aLanguageFileOfAnEarlierReleaseStillNamesTheMaterials() {
        Map<String, String> file = Map.of(
                "web/resident/away.materials.glass", "Altglas",
                "web/crew.materials.glass", "Scherben",
                "web/crew.materials.metal", "Metall",
                "web/crew.materials.bulky", "Sperrmuell",
                "web/city/recycling.materials.paper", "Pappe",
                "web/shared/materials.families.paper", "Papier");
        OwnTexts texts = new OwnTexts(LanguageFiles.NONE, Map.of("de", file), "DE");

        assertThat(module(texts, "/shared/materials/de.js"))
                .contains("\"families.glass\":\"Altglas\"", "\"families.metal\":\"Metall\"")
                .contains("\"families.paper\":\"Papier\"");
        assertThat(module(texts, "/crew/de.js")).contains("\"materials.bulky\":\"Sperrmuell\"");
    }

    private static String module(OwnTexts texts, String path) {
        byte[] module = texts.module(
                        path, file -> file.endsWith("/en.js") ? Optional.of(new byte[0]) : Optional.empty())
                .orElseThrow();
        return new String(module, StandardCharsets.UTF_8);
    }
}
