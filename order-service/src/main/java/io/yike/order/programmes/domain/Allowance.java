package io.yike.order.programmes.domain;

import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.payments.Money;
import java.time.LocalDate;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a member and their household have left in one period.
///
/// @param subsidyUsed in minor units
/// @param piecesUsed by SKU, for the whole household
public record Allowance(
        Programme programme, Member member, LocalDate periodStart, long subsidyUsed, Map<String, Integer> piecesUsed) {

    public Allowance {
        piecesUsed = Map.copyOf(piecesUsed);
    }

    /// Returns the remaining subsidy in minor units. It is zero if the office has lowered the subsidy below the
    /// amount used.
    public long subsidyLeft() {
        return Math.max(0, member.details().subsidy() - subsidyUsed);
    }

    /// Returns how many pieces of the good the household may still buy, or null if it has no limit.
    public @Nullable Integer piecesLeft(Programme.Good good) {
        Integer maxPieces = good.mostPieces();
        return maxPieces == null ? null : Math.max(0, maxPieces - piecesUsed.getOrDefault(good.sku(), 0));
    }

    /// The first day after this period on which the programme applies; null if it ends before.
    public @Nullable LocalDate renewsOn() {
        LocalDate next = programme.period().after(periodStart);
        return next.datesUntil(next.plusWeeks(1))
                .filter(programme::appliesOn)
                .findFirst()
                .orElse(null);
    }

    /// Checks a basket at the store's prices.
    public AllowanceResult grant(Basket basket) {
        for (int index = 0; index < basket.lines().size(); index++) {
            ProgrammeRefusal refusal = refusal(basket.lines().get(index), "lines[" + index + "]");
            if (refusal != null) {
                return refusal;
            }
        }
        Money goods = basket.goodsTotal();
        return new AllowanceResult.Granted(this, goods.min(new Money(subsidyLeft(), goods.currency())));
    }

    private @Nullable ProgrammeRefusal refusal(BasketLine line, String field) {
        Programme.Good good = programme.findGood(line.sku()).orElse(null);
        if (good == null) {
            return new ProgrammeRefusal(ProgrammeRefusal.Rule.ITEM_NOT_IN_PROGRAMME, field + ".sku");
        }
        Money ceiling = good.priceAtMost();
        Integer left = piecesLeft(good);
        if (line.weightGrams() != null && (ceiling != null || left != null)) {
            return new ProgrammeRefusal(
                    ProgrammeRefusal.Rule.ITEM_NOT_IN_PROGRAMME,
                    field + ".weightGrams",
                    "A good with a limit or a ceiling is sold by the piece");
        }
        if (ceiling != null && line.unitPrice().isGreaterThan(ceiling)) {
            return new ProgrammeRefusal(
                    ProgrammeRefusal.Rule.PRICE_ABOVE_CEILING,
                    field + ".sku",
                    "The price is %s and the ceiling %s %s in minor units"
                            .formatted(line.unitPrice().amount(), ceiling.amount(), ceiling.currency()));
        }
        if (left != null && line.quantity() > left) {
            LocalDate renewsOn = renewsOn();
            return new ProgrammeRefusal(
                    ProgrammeRefusal.Rule.ALLOWANCE_USED,
                    field + ".quantity",
                    "The household has %s of %s left; %s"
                            .formatted(
                                    left,
                                    good.sku(),
                                    renewsOn == null ? "this is the last period" : "there is more on " + renewsOn));
        }
        return null;
    }
}
