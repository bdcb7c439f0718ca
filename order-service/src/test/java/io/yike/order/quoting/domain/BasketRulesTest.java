package io.yike.order.quoting.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.order.quoting.domain.BasketRefusal.Rule;
import io.yike.order.quoting.domain.BasketRules.BasketInput;
import io.yike.order.quoting.domain.BasketRules.Verdict;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BasketRulesTest {

    private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");
    private static final Coordinate DOOR = new Coordinate(31.2304, 121.4737);
    private static final UUID STORE = UUID.fromString("01937f3c-0000-7000-8000-000000000001");
    private static final BasketRules RULES =
            new BasketRules("CNY", 100_000, 50_000, Duration.ofDays(7), Duration.ofMinutes(10), Duration.ofHours(24));

    @Test
    void acceptsAValidBasket() {
        assertThat(RULES.check(input(line("tea", 650)), NOW)).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void refusesAnItemOnTwoLines() {
        assertThat(brokenRuleOf(atStorePrices(Kind.ROUTED, line("tea", 650), line("tea", 650))))
                .isEqualTo(new BasketRefusal(Rule.DUPLICATE_SKU, "lines[1].sku"));
    }

    /// Two pieces at 3.33 and one at 3.34 cost 10.00, as does one line of three with that total.
    @Test
    void letsAPlatformSellThreeForTen() {
        RequestedLine three = new RequestedLine("tea", null, 3, yuan(334), Substitution.ALLOWED, yuan(1000), null);

        assertThat(priced(input(line("tea", 333), line("tea", 333), line("tea", 334)))
                        .goodsTotal())
                .isEqualTo(yuan(1000));
        assertThat(priced(input(three)).goodsTotal()).isEqualTo(yuan(1000));
        assertThat(brokenRuleOf(atStorePrices(Kind.ROUTED, three)))
                .isEqualTo(new BasketRefusal(Rule.PLATFORM_ONLY, "lines[0].total"));
    }

    @Test
    void distributesADiscountWithoutRoundingLoss() {
        Basket basket = priced(discounted(yuan(100), line("tea", 333), line("milk", 333), line("water", 334)));

        assertThat(basket.goodsTotal()).isEqualTo(yuan(900));
        assertThat(basket.lines()).extracting(BasketLine::total).containsExactly(yuan(300), yuan(300), yuan(300));
        assertThat(priced(discounted(yuan(1000), line("tea", 1000))).goodsTotal())
                .isEqualTo(yuan(0));
        assertThat(brokenRuleOf(discounted(yuan(1001), line("tea", 1000))).rule())
                .isEqualTo(Rule.DISCOUNT_TOO_LARGE);
    }

    @Test
    void countsOnlyAvailableGoodsTowardsFreeDelivery() {
        RequestedBasket requested =
                valid(input(new RequestedLine("tea", null, 4, yuan(100), Substitution.ALLOWED), line("gold", 900)));

        RequestedBasket available = requested.without(List.of(new Missing("tea", 1), new Missing("gold", 1)));

        assertThat(available.forFreeDelivery(Map.of(), "CNY").orElseThrow().goodsTotal())
                .isEqualTo(yuan(300));
    }

    @Test
    void refusesAnotherCurrency() {
        RequestedLine dollars = new RequestedLine("tea", null, 1, new Money(100, "USD"), Substitution.ALLOWED);

        assertThat(brokenRuleOf(input(line("water", 200), dollars)))
                .isEqualTo(new BasketRefusal(Rule.CURRENCY_MISMATCH, "lines[1].unitPrice.currency"));
    }

    @Test
    void refusesAnExcessiveOrZeroTotal() {
        assertThat(brokenRuleOf(input(line("gold", 100_001))).rule()).isEqualTo(Rule.AMOUNT_TOO_LARGE);
        assertThat(RULES.totalRefusal(yuan(0), PricedBy.STORE))
                .isEqualTo(new BasketRefusal(Rule.NOTHING_TO_PAY, "lines"));
        assertThat(priced(input(line("gift", 0))).goodsTotal()).isEqualTo(yuan(0));
    }

    @Test
    void requiresAStoreOnlyForCounterOrders() {
        assertThat(brokenRuleOf(input(Kind.COUNTER, null, DOOR, null, null)).rule())
                .isEqualTo(Rule.STORE_REQUIRED);
        assertThat(brokenRuleOf(input(Kind.ROUTED, STORE, DOOR, null, null)).rule())
                .isEqualTo(Rule.STORE_NOT_POSSIBLE);
    }

    @Test
    void requiresADestination() {
        assertThat(brokenRuleOf(input(Kind.ROUTED, null, null, null, null)).rule())
                .isEqualTo(Rule.DESTINATION_REQUIRED);
    }

    @Test
    void refusesWindowsThatCannotBeKept() {
        assertThat(brokenRuleOf(windowed(-60, -30)))
                .isEqualTo(new BasketRefusal(Rule.WINDOW_IN_THE_PAST, "window.end"));
        assertThat(brokenRuleOf(windowed(60, 65)).rule()).isEqualTo(Rule.WINDOW_TOO_SHORT);
        assertThat(brokenRuleOf(windowed(60, 30)).rule()).isEqualTo(Rule.WINDOW_TOO_SHORT);
        assertThat(brokenRuleOf(windowed(-300, 9)).rule()).isEqualTo(Rule.WINDOW_TOO_SHORT);
        assertThat(brokenRuleOf(windowed(60, 60 + 24 * 60 + 1)))
                .isEqualTo(new BasketRefusal(Rule.WINDOW_TOO_LONG, "window.start"));
        assertThat(brokenRuleOf(windowed(-1_000_000_000, 60)).rule()).isEqualTo(Rule.WINDOW_TOO_LONG);
        assertThat(brokenRuleOf(windowed(7 * 24 * 60, 7 * 24 * 60 + 30)).rule()).isEqualTo(Rule.WINDOW_TOO_FAR_AHEAD);
        assertThat(brokenRuleOf(input(Kind.COUNTER, STORE, DOOR, NOW.plusSeconds(60), NOW.plusSeconds(3600)))
                        .rule())
                .isEqualTo(Rule.WINDOW_NOT_POSSIBLE);
    }

    @Test
    void acceptsWindowsAtTheLimits() {
        assertThat(valid(windowed(-30, 10)).window()).isNotNull();
        assertThat(valid(windowed(60, 70)).window()).isNotNull();
        assertThat(valid(windowed(60, 60 + 24 * 60)).window()).isNotNull();
        assertThat(valid(windowed(7 * 24 * 60 - 30, 7 * 24 * 60)).window()).isNotNull();
    }

    @Test
    void holdsAQuoteForTheSameBasketOnly() {
        Basket quoted = priced(input(line("tea", 650), line("water", 200)));
        Basket otherOrder = priced(input(line("water", 200), line("tea", 650)));
        Basket costlier = priced(input(line("tea", 651), line("water", 200)));

        assertThat(quoted.isEquivalentTo(otherOrder, PricedBy.PLATFORM)).isTrue();
        assertThat(quoted.isEquivalentTo(costlier, PricedBy.PLATFORM)).isFalse();
        assertThat(quoted.isEquivalentTo(costlier, PricedBy.STORE)).isTrue();
    }

    @Test
    void requiresPricesOnlyFromPlatforms() {
        RequestedLine unnamed = new RequestedLine("tea", null, 1, null, Substitution.ALLOWED);

        assertThat(brokenRuleOf(input(line("water", 200), unnamed)))
                .isEqualTo(new BasketRefusal(Rule.PRICE_REQUIRED, "lines[1].unitPrice"));
        assertThat(valid(atStorePrices(Kind.ROUTED, unnamed)).atCurrentPrices(Map.of()))
                .isEmpty();
    }

    @Test
    void costsWhatTheStoreAsksWhateverABuyerNames() {
        RequestedBasket requested = valid(atStorePrices(Kind.ROUTED, line("tea", 1)));

        assertThat(requested
                        .atCurrentPrices(Map.of(new Article("tea", null), yuan(650)))
                        .orElseThrow()
                        .goodsTotal())
                .isEqualTo(yuan(650));
        assertThat(requested
                        .atMaximumPrices(Map.of(new Article("tea", null), yuan(650)))
                        .orElseThrow()
                        .goodsTotal())
                .isEqualTo(yuan(1));
    }

    @Test
    void usesOnlyTheStoresPricesAtItsCounter() {
        RequestedBasket requested = valid(atStorePrices(Kind.COUNTER, line("tea", 1)));

        assertThat(requested
                        .atMaximumPrices(Map.of(new Article("tea", null), yuan(650)))
                        .orElseThrow()
                        .goodsTotal())
                .isEqualTo(yuan(650));
    }

    private static BasketInput atStorePrices(Kind kind, RequestedLine... lines) {
        return new BasketInput(
                PricedBy.STORE,
                kind,
                Fulfilment.DELIVERY,
                kind == Kind.COUNTER ? STORE : null,
                List.of(lines),
                null,
                DOOR,
                null,
                null,
                StoreChoice.ANY);
    }

    private static Money yuan(long fen) {
        return new Money(fen, "CNY");
    }

    private static BasketInput windowed(long startMinutes, long endMinutes) {
        return input(
                Kind.ROUTED,
                null,
                DOOR,
                NOW.plus(Duration.ofMinutes(startMinutes)),
                NOW.plus(Duration.ofMinutes(endMinutes)));
    }

    private static BasketInput input(
            Kind kind,
            @Nullable UUID store,
            @Nullable Coordinate destination,
            @Nullable Instant windowStart,
            @Nullable Instant windowEnd) {
        return new BasketInput(
                PricedBy.PLATFORM,
                kind,
                Fulfilment.DELIVERY,
                store,
                List.of(line("tea", 650)),
                null,
                destination,
                windowStart,
                windowEnd,
                StoreChoice.ANY);
    }

    private static BasketInput input(RequestedLine... lines) {
        return discounted(null, lines);
    }

    private static BasketInput discounted(@Nullable Money discount, RequestedLine... lines) {
        return new BasketInput(
                PricedBy.PLATFORM,
                Kind.ROUTED,
                Fulfilment.DELIVERY,
                null,
                List.of(lines),
                discount,
                DOOR,
                null,
                null,
                StoreChoice.ANY);
    }

    private static RequestedLine line(String sku, long fen) {
        return new RequestedLine(sku, null, 1, new Money(fen, "CNY"), Substitution.ALLOWED);
    }

    private static Basket priced(BasketInput input) {
        return valid(input).atCurrentPrices(Map.of()).orElseThrow();
    }

    private static RequestedBasket valid(BasketInput input) {
        if (RULES.check(input, NOW) instanceof Verdict.Valid(RequestedBasket requested)) {
            return requested;
        }
        throw new AssertionError("the basket is refused");
    }

    private static BasketRefusal brokenRuleOf(BasketInput input) {
        if (RULES.check(input, NOW) instanceof Verdict.Invalid(BasketRefusal refusal)) {
            return refusal;
        }
        throw new AssertionError("the basket is not refused");
    }
}
