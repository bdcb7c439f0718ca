package io.yike.store.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ItemNameTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            纯牛奶                 | 1 L  | 纯牛奶        | 1 L         | 纯牛奶 1 L
            可口可乐500ml          |      | 可口可乐      | 500ml       | 可口可乐500ml
            可口可乐500ml          | 1*24 | 可口可乐      | 500ml       | 可口可乐500ml
            伊利纯牛奶250ml*12盒   |      | 伊利纯牛奶    | 250ml*12盒  | 伊利纯牛奶250ml*12盒
            鲜鸡蛋（10枚装）       |      | 鲜鸡蛋        | 10枚装      | 鲜鸡蛋（10枚装）
            Still water, 12×550 ml |      | Still water   | 12×550 ml   | Still water, 12×550 ml
            Água 1,5L              |      | Água          | 1,5L        | Água 1,5L
            5 号电池               | 4 节 | 5 号电池      | 4 节        | 5 号电池 4 节
            保鲜膜 30 m            | 30 m | 保鲜膜        | 30 m        | 保鲜膜 30 m
            酸奶（约1.08kg/桶）    |      | 酸奶          | 约1.08kg/桶 | 酸奶（约1.08kg/桶）
            Tea (loose 50 g)       |      | Tea (loose 50 g) |          | Tea (loose 50 g)
            Vitamin B12            |      | Vitamin B12   |             | Vitamin B12
            项圈 41～50斤          | 41～50斤 | 项圈      | 41～50斤    | 项圈 41～50斤
            项圈 红色 建议50斤     | 红色 建议50斤 | 项圈 | 红色 建议50斤 | 项圈 红色 建议50斤
            Collar 10-20 kg        |      | Collar        | 10-20 kg    | Collar 10-20 kg
            Collar 10 to 20 kg     |      | Collar 10 to 20 kg |        | Collar 10 to 20 kg
            Hook, up to 5 kg       |      | Hook, up to 5 kg |          | Hook, up to 5 kg
            折叠凳 承重200斤       |      | 折叠凳 承重200斤 |          | 折叠凳 承重200斤
            500g                   |      | 500g          |             | 500g
            """)
    void splitsTheSizeFromTheProduct(
            String name, @Nullable String stated, String product, @Nullable String size, String full) {
        assertThat(ItemName.of(name, stated)).isEqualTo(new ItemName(product, size, full));
    }
}
