package io.yike.payments.refund;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import io.yike.payments.refund.RefundChoice.Chosen;
import io.yike.payments.refund.RefundChoice.Refused;
import io.yike.payments.refund.RefundChoice.Ticked;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefundChoiceTest {

    private static final RefundableItem BUNS = new RefundableItem("buns", "Buns", null, 3, 1000);
    private static final RefundableItem MILK = new RefundableItem("milk", "Milk", null, 1, 500);
    private static final List<RefundableItem> ITEMS = List.of(BUNS, MILK);
    private static final List<Ticked> BOTH = List.of(new Ticked("buns", null), new Ticked("milk", null));

    @Test
    void refundsAllThatIsLeftIfNothingIsNamed() {
        assertThat(RefundChoice.of(ITEMS, cny(1400), List.of(), null)).isEqualTo(new Chosen(cny(1400), List.of()));
    }

    @Test
    void givesTheLastPieceTheRoundingDifference() {
        List<RefundedItem> one = List.of(new RefundedItem("buns", 1, 333));
        List<Ticked> tick = List.of(new Ticked("buns", 1));

        assertThat(RefundChoice.of(ITEMS, cny(1500), tick, null)).isEqualTo(new Chosen(cny(333), one));
        assertThat(BUNS.after(one).after(one).priceOf(1)).isEqualTo(334);
    }

    @Test
    void spreadsALowerAmountAndLeavesThePieces() {
        assertThat(RefundChoice.of(ITEMS, cny(1500), BOTH, cny(100)))
                .isEqualTo(new Chosen(
                        cny(100), List.of(new RefundedItem("buns", 0, 66), new RefundedItem("milk", 0, 34))));
    }

    @Test
    void refundsItemsAtMostForWhatIsLeft() {
        assertThat(RefundChoice.of(ITEMS, cny(900), BOTH, null))
                .isEqualTo(new Chosen(
                        cny(900), List.of(new RefundedItem("buns", 3, 600), new RefundedItem("milk", 1, 300))));
    }

    @Test
    void refusesWhatIsNotLeft() {
        List<RefundableItem> withoutMilk = List.of(BUNS, MILK.after(List.of(new RefundedItem("milk", 0, 500))));

        assertThat(RefundChoice.of(withoutMilk, cny(1000), BOTH, null))
                .isEqualTo(new Refused(RefundRefusal.ITEM_REFUNDED));
        assertThat(RefundChoice.of(ITEMS, cny(1500), List.of(BOTH.getFirst(), BOTH.getFirst()), null))
                .isEqualTo(new Refused(RefundRefusal.ITEM_UNKNOWN));
        assertThat(RefundChoice.of(ITEMS, cny(1500), BOTH, cny(1501)))
                .isEqualTo(new Refused(RefundRefusal.REFUND_TOO_LARGE));
        assertThat(RefundChoice.of(ITEMS, cny(1500), BOTH, new Money(1, "USD")))
                .isEqualTo(new Refused(RefundRefusal.CURRENCY_MISMATCH));
    }

    private static Money cny(long fen) {
        return new Money(fen, "CNY");
    }
}
