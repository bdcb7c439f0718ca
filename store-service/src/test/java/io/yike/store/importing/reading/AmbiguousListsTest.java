package io.yike.store.importing.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a list leaves open, and what each answer does. All rows are invented.
class AmbiguousListsTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @ParameterizedTest
    @CsvSource({"51, 2", "300, 3", "2, 10100"})
    void asksForTheBranchAtAnyNumberAndSize(int branches, int goods) throws IOException {
        StringBuilder text = new StringBuilder("Branch,SKU,Name,Price\n");
        for (int branch = 1; branch <= branches; branch++) {
            for (int i = 0; i < goods; i++) {
                text.append("B" + branch + ",A" + i + ",Tea " + i + "," + branch + ".50\n");
            }
        }

        ListFile list = ListFile.read(folder, text.toString(), "branch", "B" + branches);

        assertThat(list.questions())
                .singleElement()
                .asString()
                .startsWith("branch B1|B2")
                .endsWith("|B" + branches);
        assertThat(list.lines()).hasSize(goods).allMatch(line -> line.endsWith(" " + branches + "50"));
    }

    @Test
    void repeatedTitlesAreVariants() throws IOException {
        ListFile list = ListFile.read(folder, """
                宝贝,销售属性,价格（元）,商家编码
                亚麻衬衫,尺码:S;颜色分类:白色;,59.9,K0-S
                亚麻衬衫,尺码:M;颜色分类:白色;,62.9,K0-M
                """);

        assertThat(list.lines()).containsExactly("亚麻衬衫 S 白色 5990", "亚麻衬衫 M 白色 6290");
        assertThat(list.questions()).isEmpty();
    }

    @Test
    void asksIfTwoColumnsCouldBeTheName() throws IOException {
        String text = """
                Модель;Описание;Цена
                Чайник Утро;Стальной со свистком;15,50
                Кружка Лес;Керамика ручной работы;4,20
                """;

        assertThat(ListFile.read(folder, text).questions()).containsExactly("nameColumn 2|1");
        assertThat(ListFile.read(folder, text, "nameColumn", "1").lines())
                .containsExactly("Чайник Утро 1550", "Кружка Лес 420");
        assertThat(ListFile.read(folder, text.replace("Модель", "Название")).lines())
                .startsWith("Чайник Утро 1550");
    }

    @ParameterizedTest
    @CsvSource({
        "Discount, 5, none, 2000",
        "Discount, 5, 4:percent, 1900",
        "Discount, 5, 4:amount, 1500",
        "Discount, 5, 4:price, 500",
        "Rabatt, 12.5%, 4:percent, 1750",
        "Desconto, 0.1, 4:percent, 1800",
        "折扣, 8.5折, 4:share, 1700",
        "折扣, 85, 4:share, 1700",
        "折扣, 10%, 4:share, 200",
        "促销价, 16.8, 4:price, 1680"
    })
    void appliesADiscountAsTheStoreReadsIt(String heading, String cell, String answer, int price) throws IOException {
        String text = "SKU,Name,Price," + heading + "\na,Lamp,20.00," + cell + "\nb,Hose,3.20,\nc,Tray,1.10,0\n";

        assertThat(ListFile.read(folder, text).questions())
                .singleElement()
                .asString()
                .contains(answer);
        assertThat(ListFile.read(folder, text).lines()).startsWith("Lamp 2000");
        assertThat(ListFile.read(folder, text, "discount", answer).lines())
                .containsExactly("Lamp " + price, "Hose 320", "Tray 110");
    }

    @ParameterizedTest
    @CsvSource({"Visible, yes, no", "Hidden, '', Y", "是否显示, 是, 否", "Visibility, Visible, Not visible"})
    void takesHiddenGoodsOffSaleIfTheStoreSaysSo(String heading, String shown, String hidden) throws IOException {
        String allShown = "SKU,Name,Price," + heading + "\na,Lamp,2.50," + shown + "\n";
        String text = allShown + "b,Hose,3.20," + hidden + "\n";

        assertThat(ListFile.read(folder, allShown).questions()).isEmpty();
        assertThat(ListFile.read(folder, allShown, "visibilityColumn", "4").lines())
                .containsExactly("Lamp 250");
        assertThat(ListFile.read(folder, text).questions()).containsExactly("visibilityColumn 0|4");
        assertThat(ListFile.read(folder, text, "visibilityColumn", "0").lines()).endsWith("Hose 320");
        assertThat(ListFile.read(folder, text, "visibilityColumn", "4").lines())
                .containsExactly("Lamp 250", "Hose 320 off");
    }

    @ParameterizedTest
    @CsvSource({
        "InStock, Lamp 250",
        "有货, Lamp 250",
        "Stock not tracked, Lamp 250",
        "OutOfStock, Lamp 250 ×0",
        "out_of_stock, Lamp 250 ×0",
        "Not available, Lamp 250 ×0",
        "нет в наличии, Lamp 250 ×0",
        "售罄, Lamp 250 ×0",
        "ask Tom, onHand malformed"
    })
    void aWordInTheStockColumnIsAState(String word, String line) throws IOException {
        assertThat(ListFile.read(folder, "SKU,Name,Price,Stock\na,Lamp,2.50," + word + "\nb,Hose,3.20,4\n")
                        .lines())
                .containsExactly(line, "Hose 320 ×4");
    }

    @Test
    void asksIfTheUnitContradictsTheFlag() throws IOException {
        String text = "货号,品名,售价,单位,是否称重\na,礼盒,15.00,个,是\nb,花生,6.50,斤,否\nc,瓜子,8.00,斤,是\n";

        assertThat(ListFile.read(folder, text).questions()).containsExactly("soldBy flag|unit");
        assertThat(ListFile.read(folder, text).lines()).containsExactly("礼盒 1500 weighed", "花生 650", "瓜子 800 weighed");
        assertThat(ListFile.read(folder, text, "soldBy", "unit").lines())
                .containsExactly("礼盒 1500", "花生 650 weighed", "瓜子 800 weighed");
    }

    @Test
    void leavesNoQuestionOutOfALongList() throws IOException {
        ListFile list = ListFile.read(folder, """
                Store,Name,Price A,Price B,Discount,VAT %,Visible,Unit,Sold by weight
                East,Lamp,20,18,5,19%,no,box,yes
                West,Lamp,21,19,5,19%,no,box,yes
                """);

        assertThat(list.questions())
                .extracting(question -> question.split(" ", 2)[0])
                .containsExactly("branch", "priceColumn", "addTax", "visibilityColumn", "soldBy", "priceUnit");
    }
}
