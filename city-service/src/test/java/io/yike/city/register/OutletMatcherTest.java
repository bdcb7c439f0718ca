package io.yike.city.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutletMatcherTest {

    private static final String CODE = "92990101MA00000A16";
    private static final String OTHER_CODE = "92990101MA00000B2A";

    @ParameterizedTest
    @CsvSource({
        "甲禾便利（望江二店）, 甲禾便利-望江二店",
        "甲禾便利(望江二店), 甲禾便利 望江二店",
        "罗兴美修鞋铺, 月湖罗兴美修鞋铺",
        "罗兴美修鞋铺, 罗兴美修鞋铺（个体工商户）",
        "罗兴美修鞋铺, 罗兴美修鞋铺(桂子街)",
        "罗兴美修鞋铺, 罗兴美修鞋",
        "罗兴美修鞋铺, 东川市罗兴美修鞋铺",
        "甲禾便利（望江二店）, 甲禾便利望江第二分店",
        "甲禾便利（望江12号店）, 甲禾便利（望江十二店）",
        "甲禾便利（望江分店）, 甲禾便利望江店"
    })
    void matchesSpellingVariantsOfAName(String one, String other) {
        assertThat(found(entry(one, "桂子街138号", null), entry(other, "东川市桂子街１３８号底商", null)))
                .isEqualTo(new Match.Same<>(1));
    }

    @ParameterizedTest
    @CsvSource({
        "盛康农贸市场孙记禽蛋1号摊, 盛康农贸市场孙记禽蛋2号摊",
        "盛康农贸市场, 盛康农贸市场孙记禽蛋2号摊",
        "甲禾便利(望江一店), 甲禾便利(望江二店)",
        "甲禾便利(望江二店), 甲禾便利(望江十二店)",
        "徐徐和美发沙龙, 李记祥美发沙龙"
    })
    void distinguishesAdjacentShopsStallsAndNewTenants(String one, String other) {
        assertThat(found(entry(one, "桂子街138号", null), entry(other, "桂子街138号", null)))
                .isEqualTo(new Match.None<>());
    }

    @Test
    void letsValidCreditCodesDecide() {
        assertThat(found(entry("李记", "桂子街1号", CODE), entry("李记药店", "望江路9号", CODE)))
                .isEqualTo(new Match.Same<>(1));
        assertThat(found(entry("李记药店", "桂子街1号", CODE), entry("李记药店", "桂子街1号", OTHER_CODE)))
                .isEqualTo(new Match.None<>());
        assertThat(found(entry("李记药店", "桂子街1号", CODE), entry("李记药店", "桂子街1号", null)))
                .isEqualTo(new Match.Same<>(1));
    }

    /// Registers often give the head office's credit code for every branch.
    @Test
    void keepsBranchesApartThatHaveOneCode() {
        Entry first = entry("甲禾便利(望江店)", "桂子街1号", CODE);
        Entry second = at(entry("甲禾便利(月湖店)", "月湖路9号", CODE), 31.02);
        OutletMatcher<Integer> matcher = new OutletMatcher<>();
        matcher.add(1, first);

        assertThat(matcher.find(second)).isEqualTo(new Match.None<>());
        matcher.add(2, second);
        assertThat(matcher.find(at(entry("甲禾便利月湖", "", CODE), 31.0201))).isEqualTo(new Match.Same<>(2));
    }

    @Test
    void isUnsureIfOneCharacterDiffers() {
        assertThat(found(entry("王记顺便民超市", "桂子街1号", null), entry("王记兴便民超市", "桂子街1号", null)))
                .isEqualTo(new Match.Unsure<>(List.of(1)));
    }

    private static Match<Integer> found(Entry known, Entry query) {
        OutletMatcher<Integer> matcher = new OutletMatcher<>();
        matcher.add(1, known);
        return matcher.find(query);
    }

    private static Entry entry(String name, String address, @Nullable String code) {
        return new Entry(
                name,
                "repair",
                "月湖街道",
                address,
                new Coordinate(31, 121),
                code,
                "",
                "",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static Entry at(Entry entry, double latitude) {
        return new Entry(
                entry.name(),
                entry.kind(),
                entry.district(),
                entry.address(),
                new Coordinate(latitude, 121),
                entry.creditCode(),
                "",
                "",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /// A generated register lists each outlet one to three times, and several outlets share a house.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void findsTheDuplicatesInAGeneratedRegister(int seed) {
        RegisterGenerator generator = new RegisterGenerator(seed);
        OutletMatcher<Integer> matcher = new OutletMatcher<>();
        Map<Entry, Integer> outlets = new HashMap<>();
        long together = 0;
        long wrong = 0;
        long apart = 0;
        for (RegisterGenerator.GeneratedLine written : generator.write(600)) {
            int outlet = matcher.find(written.entry) instanceof Match.Same<Integer>(Integer same) ? same : -1;
            together += outlet == written.outlet ? 1 : 0;
            wrong += outlet >= 0 && outlet != written.outlet ? 1 : 0;
            apart += outlet < 0 && written.isDuplicate ? 1 : 0;
            matcher.add(written.outlet, written.entry);
            outlets.put(written.entry, written.outlet);
        }

        assertThat((double) together / (together + wrong)).isGreaterThanOrEqualTo(0.99);
        assertThat((double) together / (together + apart)).isGreaterThanOrEqualTo(0.95);
        assertThat(outlets)
                .allSatisfy((entry, outlet) -> assertThat(matcher.find(entry)).isEqualTo(new Match.Same<>(outlet)));
    }

    private static final class RegisterGenerator {

        private static final String LETTERS = "安宝昌达德丰福富高广海浩恒宏华嘉金康乐利龙隆美明鹏瑞盛泰天旺祥新鑫兴永裕源";
        private static final List<String> ROADS = List.of("建设大道", "人民路", "学府街", "槐树巷", "滨河东路", "工农支路");
        private static final List<String> TRADES = List.of("五金店", "药房", "面包房", "理发店", "便民超市");

        private final SplittableRandom random;

        record GeneratedLine(int outlet, boolean isDuplicate, Entry entry) {}

        RegisterGenerator(int seed) {
            random = new SplittableRandom(seed);
        }

        List<GeneratedLine> write(int outlets) {
            List<GeneratedLine> lines = new ArrayList<>();
            for (int outlet = 0; outlet < outlets; outlet++) {
                String road = one(ROADS);
                int number = 1 + random.nextInt(60);
                String name = letter() + letter() + letter() + one(TRADES);
                Coordinate place = new Coordinate(31 + number * 1e-3, 121 + ROADS.indexOf(road) * 1e-2);
                for (int copy = random.nextInt(3); copy >= 0; copy--) {
                    lines.add(new GeneratedLine(outlet, copy > 0, entry(name, road, number, place)));
                }
            }
            // Shuffles the lines. An outlet's first line in the new order is not a duplicate.
            List<GeneratedLine> inOrder = new ArrayList<>();
            Set<Integer> seen = new HashSet<>();
            lines.sort((one, other) -> Integer.compare(one.entry.hashCode(), other.entry.hashCode()));
            for (GeneratedLine line : lines) {
                inOrder.add(new GeneratedLine(line.outlet, !seen.add(line.outlet), line.entry));
            }
            return inOrder;
        }

        private Entry entry(String name, String road, int number, Coordinate place) {
            String written = one(List.of(name, "城关" + name, name + "（个体工商户）", name + "(" + road + ")", name + " "));
            String address = one(List.of("", "平安市", "城关镇")) + road + one(List.of("", " ")) + number + "号"
                    + one(List.of("", "1楼"));
            Coordinate near = new Coordinate(
                    place.latitude() + random.nextDouble(-3e-4, 3e-4),
                    place.longitude() + random.nextDouble(-3e-4, 3e-4));
            return new Entry(
                    written,
                    null,
                    "城关镇",
                    address,
                    random.nextInt(20) == 0 ? null : near,
                    null,
                    "",
                    "",
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null);
        }

        private String letter() {
            int at = random.nextInt(LETTERS.length());
            return LETTERS.substring(at, at + 1);
        }

        private String one(List<String> of) {
            return of.get(random.nextInt(of.size()));
        }
    }
}
