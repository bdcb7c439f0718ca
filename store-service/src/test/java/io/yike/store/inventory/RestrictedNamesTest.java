package io.yike.store.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.store.registering.domain.Licence;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestrictedNamesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALCOHOL  | 雪花啤酒330ml*6听, 紅星二鍋頭, Craft BEERS 6pk, Gin70cl, Vinho tinto, Weißbier
            TOBACCO  | 中华（硬）, 利群新版, Marlboro Gold
            MEDICINE | 999感冒灵颗粒, Ibuprofen 200 mg
                     | 料酒, 酒鬼花生, 铁棍山药, 烟台苹果, 中华牙膏, Ginger Ale, Red wine vinegar, Original Kale Crumbs
            """)
    void guessesTheKindOfAName(@Nullable Licence kind, String names) {
        assertThat(names.split(", ", -1))
                .allSatisfy(name -> assertThat(RestrictedNames.kindOf(name)).isEqualTo(kind));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALCOHOL  | 零食     | 泡药用米酒
            ALCOHOL  | 日用品   | 青岛啤酒500ml
            ALCOHOL  | 礼盒     | 白酒精品52度送酒杯
            ALCOHOL  | 浓香白酒 | 山间月52度125ml
            MEDICINE | 日用品   | 布洛芬缓释胶囊
                     | 泳装     | 酒红连体泳衣
                     | 家具     | 酒吧高脚凳
                     | 收纳     | 七天分药格
                     | Apparel | Champagne scarf
            """)
    void theCategoryIsEvidence(@Nullable Licence kind, String category, String name) {
        assertThat(RestrictedNames.kindOf(name, category)).isEqualTo(kind);
    }
}
