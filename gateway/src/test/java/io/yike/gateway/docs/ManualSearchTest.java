package io.yike.gateway.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Searches the real manual. The questions and their answers are model-labelled.
@Tag("extended")
class ManualSearchTest {

    private static final ManualSearch SEARCH = new ManualSearch(new Manual());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            store.md             | How do I refund?              | store.md#refund-an-order
            zh/store.md          | 怎么退款                      | zh/store.md#退款
            zh/store.md          | 顾客要退钱怎么办？            | zh/store.md#退款
            store.md             | 怎么退款                      | zh/store.md#退款
            zh/store.md          | how do I refund               | store.md#refund-an-order
            city/console.md      | how do I refund               | city/money.md#refunds
            integrate/api.md     | refunding                     | integrate/orders.md#refunds-and-settlement
            store.md             | my ticket doesn't print       | store-alerts.md#if-a-ticket-does-not-print
            zh/store.md          | 如何设置特价                  | zh/store.md#设置特价
            keeper.md            | returning deposits            | keeper.md#take-it-back-and-return-the-deposit
            README.md            | idempot                       | integrate/api.md#idempotency
            zh/README.md         | ＭＱＴＴ                      | zh/operate/mqtt.md#
            """)
    void theAnswerIsAmongTheFirstThreeHits(String from, String question, String answer) {
        assertThat(hits(question, from).stream().limit(3).map(ManualSearch.Hit::url))
                .anyMatch(url -> url.startsWith(Manual.URL + answer));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resident.md        | how do I get my deposit back | resident.md#get-your-deposit-back
            store.md           | printer not printing         | store-alerts.md#if-a-ticket-does-not-print
            store.md           | put an item on discount      | store.md#set-a-special-price
            keeper.md          | reschedule a reservation     | keeper.md#change-the-time-of-a-booking
            courier.md         | how is my pay calculated     | courier.md#how-your-pay-is-calculated
            zh/resident.md     | 押金什么时候退给我           | zh/resident.md#退押金
            zh/store.md        | 怎么批量上传商品             | zh/store-setup.md#管理商品
            zh/store.md        | 散装蔬菜按斤卖怎么设置       | zh/store-setup.md#称重商品
            zh/courier.md      | 骑手工资怎么算               | zh/courier.md#收入怎么计算
            zh/city/console.md | 店铺转让换老板               | zh/city/stores.md#变更店主
            """)
    void theAnswerInTheReadersOwnGuideComesFirst(String from, String question, String answer) {
        assertThat(hits(question, from).getFirst().url()).isEqualTo(Manual.URL + answer);
    }

    @Test
    void dividesChineseIntoTheWordsThatTheManualUses() {
        Map<String, Integer> uses = Map.of("订单", 90, "单号", 9, "号码", 20);

        assertThat(Question.of("查订单号码", pair -> uses.getOrDefault(pair, 0)).terms())
                .flatExtracting(Question.Term::forms)
                .containsExactly("查", "订单", "号码");
    }

    @Test
    void groupsHitsByReaderAndMarksTheMatches() {
        assertThat(SEARCH.find("怎么退款", "zh/store.md"))
                .extracting(ManualSearch.Group::reader)
                .startsWith("门店")
                .contains("运营人员");
        assertThat(hits("怎么退款", "zh/store.md").getFirst().excerpt().get(1)).isEqualTo("退款");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "?!(\\", "how do I xyzzy", "😀", "İİİqq"})
    void findsNothingWithoutAKnownWord(String question) {
        assertThat(hits(question, "no/such/page")).isEmpty();
    }

    @Test
    void limitsTheTermsOfALongQuestion() {
        assertThat(Question.of("甲乙丙丁戊己庚辛壬癸子丑寅卯".repeat(500), _ -> 0).terms()).hasSize(12);
    }

    private static List<ManualSearch.Hit> hits(String question, String from) {
        return SEARCH.find(question, from).stream()
                .flatMap(group -> group.hits().stream())
                .toList();
    }
}
