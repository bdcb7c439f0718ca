package io.yike.order.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.order.settlement.EndedOrder.Kind;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SharesTest {

    private static final UUID ID = new UUID(0, 1);
    private static final String STORE = Parties.store(ID);
    private static final String COURIER = "courier:" + ID;
    private static final String SELLER = "platform:1";

    @Test
    void paysEachPartyOfACompletedOrder() {
        assertThat(nets(Shares.of(order(2500, 400, 2280, 400, 0, 0, true))))
                .isEqualTo(Map.of("provider", -2900L, STORE, 2280L, COURIER, 400L, SELLER, 220L));
    }

    @Test
    void letsTheSellerBearAHigherStorePriceAndFreeDelivery() {
        List<Entry> entries = Shares.of(order(2500, 0, 2700, 400, 0, 0, true));

        assertThat(entries)
                .contains(
                        new Entry(SELLER, Codes.MARGIN, cny(-200)), new Entry(SELLER, Codes.FREE_DELIVERY, cny(-400)));
    }

    @Test
    void givesACancellationFeeToTheStoreUpToItsPrice() {
        assertThat(nets(Shares.of(order(500, 0, 2280, 0, 0, 500, false))))
                .isEqualTo(Map.of("provider", -500L, STORE, 500L));
        assertThat(nets(Shares.of(order(500, 0, 300, 0, 0, 500, false))))
                .isEqualTo(Map.of("provider", -500L, STORE, 300L, SELLER, 200L));
    }

    @Test
    void paysADebtFromALateCollectionAndOwesTheRest() {
        assertThat(nets(Shares.ofLateCollection(cny(2900), COURIER, SELLER, cny(500))))
                .isEqualTo(Map.of(COURIER, -2900L, SELLER, 500L, Parties.REFUNDS_DUE, 2400L));
    }

    @Test
    void movesAnUnpaidAmountToTheBuyer() {
        assertThat(nets(Shares.ofUnpaid(cny(2900), "provider", SELLER)))
                .isEqualTo(Map.of("provider", 2900L, SELLER, -2900L));
    }

    @Test
    void letsACarrierAtFaultCompensateTheStore() {
        List<Entry> posted = new ArrayList<>(Shares.of(order(2000, 400, 1200, 400, 0, 0, true)));

        posted.addAll(refund(posted, 2400, false, 2000, 400, COURIER));

        assertThat(nets(posted)).isEqualTo(Map.of(STORE, 1200L, COURIER, -1200L));
    }

    @Test
    void addsUpAfterRandomHistories() {
        for (int seed = 0; seed < 3_000; seed++) {
            checkHistory(new Random(7919L * seed), "seed " + seed);
        }
    }

    private static void checkHistory(Random random, String name) {
        boolean inFull = random.nextInt(4) > 0;
        long goods = 1 + random.nextLong(random.nextBoolean() ? 20 : 20_000);
        long tariff = inFull ? random.nextInt(900) : 0;
        long fee = random.nextInt(4) == 0 ? 0 : tariff;
        List<Entry> posted = new ArrayList<>(Shares.of(order(
                goods,
                fee,
                random.nextLong(2 * goods),
                tariff,
                random.nextLong(goods),
                random.nextInt(3_000),
                inFull)));
        String atFault = switch (random.nextInt(4)) {
            case 0 -> STORE;
            case 1 -> COURIER;
            case 2 -> SELLER;
            default -> null;
        };
        long sellerAtFirst = nets(posted).getOrDefault(SELLER, 0L);
        long gift = tariff - fee;

        for (long left = goods + fee; left > 0; ) {
            long amount = random.nextInt(3) == 0 ? left : 1 + random.nextLong(left);
            posted.addAll(refund(posted, amount, random.nextBoolean(), goods, fee, atFault));
            left -= amount;

            Map<String, Long> nets = nets(posted);
            assertThat(nets.values().stream().mapToLong(net -> net).sum())
                    .as(name)
                    .isZero();
            assertThat(nets.getOrDefault("provider", 0L)).as(name).isEqualTo(-left);
            if (!STORE.equals(atFault)) {
                assertThat(nets.getOrDefault(STORE, 0L)).as(name).isNotNegative();
            }
            if (!COURIER.equals(atFault)) {
                assertThat(nets.getOrDefault(COURIER, 0L)).as(name).isEqualTo(tariff);
            }
            if (!SELLER.equals(atFault)) {
                assertThat(nets.getOrDefault(SELLER, 0L))
                        .as(name)
                        .isGreaterThanOrEqualTo(Math.min(sellerAtFirst, -gift));
            }
        }
        if (atFault == null) {
            assertThat(nets(posted).getOrDefault(STORE, 0L)).as(name).isZero();
            assertThat(nets(posted).getOrDefault(SELLER, 0L)).as(name).isEqualTo(-gift);
            assertThat(nets(posted).getOrDefault(Parties.CITY, 0L)).as(name).isEqualTo(-fee);
        }
    }

    private static EndedOrder order(
            long goods, long fee, long storePrice, long tariff, long coupon, int commission, boolean inFull) {
        return new EndedOrder(
                ID,
                inFull ? Kind.COMPLETION : Kind.CANCELLATION,
                cny(goods + fee),
                "provider",
                false,
                inFull,
                ID,
                cny(storePrice),
                cny(fee),
                cny(coupon),
                SELLER,
                commission,
                inFull ? new Trip(ID, null, cny(tariff), cny(tariff), cny(0)) : null,
                SELLER,
                Instant.EPOCH);
    }

    private static List<Entry> refund(
            List<Entry> posted, long amount, boolean ofDelivery, long goods, long fee, @Nullable String atFault) {
        var reversal = new Reversal(cny(amount), ofDelivery, null, cny(goods), cny(fee), null, STORE, SELLER, atFault);
        return Shares.ofRefund(reversal, posted, "provider", Codes.PAYMENT_HELD);
    }

    private static Map<String, Long> nets(List<Entry> entries) {
        Map<String, Long> nets = entries.stream()
                .collect(Collectors.groupingBy(
                        Entry::party,
                        Collectors.summingLong(entry -> entry.amount().amount())));
        nets.values().removeIf(net -> net == 0);
        return nets;
    }

    private static Money cny(long fen) {
        return new Money(fen, "CNY");
    }
}
