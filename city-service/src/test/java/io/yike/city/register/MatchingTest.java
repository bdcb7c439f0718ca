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

class MatchingTest {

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
    void knowsAnOutletHoweverItsNameIsWritten(String one, String other) {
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
    void tellsNeighboursStallsAndNewTenantsApart(String one, String other) {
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

    /// Offices write the code of the head office at each shop.
    @Test
    void keepsBranchesApartThatHaveOneCode() {
        Entry first = entry("甲禾便利(望江店)", "桂子街1号", CODE);
        Entry second = at(entry("甲禾便利(月湖店)", "月湖路9号", CODE), 31.02);
        Matching<Integer> matching = new Matching<>();
        matching.add(1, first);

        assertThat(matching.find(second)).isEqualTo(new Match.None<>());
        matching.add(2, second);
        assertThat(matching.find(at(entry("甲禾便利月湖", "", CODE), 31.0201))).isEqualTo(new Match.Same<>(2));
    }

    @Test
    void asksWhereOneLetterDiffers() {
        assertThat(found(entry("王记顺便民超市", "桂子街1号", null), entry("王记兴便民超市", "桂子街1号", null)))
                .isEqualTo(new Match.Unsure<>(List.of(1)));
    }

    private static Match<Integer> found(Entry known, Entry asked) {
        Matching<Integer> matching = new Matching<>();
        matching.add(1, known);
        return matching.find(asked);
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
                null);
    }

    /// A register as offices write it: each outlet one to three times, in houses that several share.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void findsTheTwinsOfAWholeRegister(int seed) {
        Offices offices = new Offices(seed);
        Matching<Integer> matching = new Matching<>();
        Map<Entry, Integer> outlets = new HashMap<>();
        long together = 0;
        long wrong = 0;
        long apart = 0;
        for (Offices.Written written : offices.write(600)) {
            int outlet = matching.find(written.entry) instanceof Match.Same<Integer>(Integer same) ? same : -1;
            together += outlet == written.outlet ? 1 : 0;
            wrong += outlet >= 0 && outlet != written.outlet ? 1 : 0;
            apart += outlet < 0 && written.isTwin ? 1 : 0;
            matching.add(written.outlet, written.entry);
            outlets.put(written.entry, written.outlet);
        }

        assertThat((double) together / (together + wrong)).isGreaterThanOrEqualTo(0.99);
        assertThat((double) together / (together + apart)).isGreaterThanOrEqualTo(0.95);
        assertThat(outlets)
                .allSatisfy((entry, outlet) -> assertThat(matching.find(entry)).isEqualTo(new Match.Same<>(outlet)));
    }

    private static final class Offices {

        private static final String LETTERS = "安宝昌达德丰福富高广海浩恒宏华嘉金康乐利龙隆美明鹏瑞盛泰天旺祥新鑫兴永裕源";
        private static final List<String> ROADS = List.of("建设大道", "人民路", "学府街", "槐树巷", "滨河东路", "工农支路");
        private static final List<String> TRADES = List.of("五金店", "药房", "面包房", "理发店", "便民超市");

        private final SplittableRandom random;

        record Written(int outlet, boolean isTwin, Entry entry) {}

        Offices(int seed) {
            random = new SplittableRandom(seed);
        }

        List<Written> write(int outlets) {
            List<Written> lines = new ArrayList<>();
            for (int outlet = 0; outlet < outlets; outlet++) {
                String road = one(ROADS);
                int number = 1 + random.nextInt(60);
                String name = letter() + letter() + letter() + one(TRADES);
                Coordinate place = new Coordinate(31 + number * 1e-3, 121 + ROADS.indexOf(road) * 1e-2);
                for (int twin = random.nextInt(3); twin >= 0; twin--) {
                    lines.add(new Written(outlet, twin > 0, entry(name, road, number, place)));
                }
            }
            // Which of an outlet's lines comes first does not matter; its first one is no twin.
            List<Written> inOrder = new ArrayList<>();
            Set<Integer> seen = new HashSet<>();
            lines.sort((one, other) -> Integer.compare(one.entry.hashCode(), other.entry.hashCode()));
            for (Written line : lines) {
                inOrder.add(new Written(line.outlet, !seen.add(line.outlet), line.entry));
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
