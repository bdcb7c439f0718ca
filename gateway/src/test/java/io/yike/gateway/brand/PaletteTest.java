package io.yike.gateway.brand;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PaletteTest {

    private static final Pattern VARIABLE = Pattern.compile("(?<=--go(?:-text|-wash|-edge)?:)#[0-9a-f]{6}");

    /// The fixed colours are those of `look.css`: paper, ground and soft text.
    @Test
    void keepsTextReadableWithAnyColourInBothThemes() {
        for (int digits = 0; digits <= 0xfff; digits++) {
            String colour = "#%1$x%1$x%2$x%2$x%3$x%3$x".formatted(digits >> 8, digits >> 4 & 15, digits & 15);
            String css = new Palette(colour).css();
            String onAction = css.replaceAll("(?s).*--on-go:(#\\w+).*", "$1");
            List<String> shades =
                    VARIABLE.matcher(css).results().map(MatchResult::group).toList();

            assertReadable(colour, shades.subList(0, 4), onAction, "#ffffff", "#f0f3f0", "#4a5a54");
            assertReadable(colour, shades.subList(4, 8), onAction, "#18211e", "#0e1412", "#a9b8b2");
        }
    }

    @Test
    void keepsAColourThatIsReadableAlready() {
        assertThat(new Palette("#1d4ed8").action()).isEqualTo("#1d4ed8");
        assertThat(new Palette("#ff0000").action()).matches("#[cd].0000");
    }

    @Test
    void keepsALightColourAndPutsDarkTextOnIt() {
        assertThat(new Palette("#ffd400").css()).contains("--go:#ffd400", "--on-go:#14211d");
    }

    @Test
    void mutesTheBackgroundOfHighlightsAsTheBuiltInColoursDo() {
        assertThat(new Palette("#0b5345").css()).containsPattern("--go-wash:#(d[ef]|e0)e[de]e[9ab]");
    }

    private static void assertReadable(
            String colour, List<String> shades, String onAction, String paper, String ground, String soft) {
        String action = shades.get(0);
        String text = shades.get(1);
        String wash = shades.get(2);
        assertThat(List.of(
                        contrast(action, onAction),
                        contrast(text, paper),
                        contrast(text, ground),
                        contrast(text, wash),
                        contrast(soft, wash)))
                .as(colour)
                .allMatch(ratio -> ratio >= 5);
        String edge = shades.get(3);
        assertThat(contrast(edge, paper)).as(colour).isGreaterThanOrEqualTo(3);
    }

    private static double contrast(String one, String other) {
        double ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
        return Math.max(ratio, 1 / ratio);
    }

    private static double luminance(String colour) {
        double[] weights = {0.2126, 0.7152, 0.0722};
        double sum = 0;
        for (int index = 0; index < 3; index++) {
            double channel = HexFormat.fromHexDigits(colour, 1 + 2 * index, 3 + 2 * index) / 255.0;
            sum += weights[index] * (channel <= 0.04045 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4));
        }
        return sum;
    }
}
