package io.yike.platformtests.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.Sale.Kind;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Runs `yike.histories` random histories, whose seeds count from `yike.seed`, and then [RandomCarts],
/// [RandomGoods] and [CourierOnlyOrders].
class OrderHistoriesIT {

    private static final int QUICK_RUN = 4;
    private static final long FIRST_SEED = Objects.requireNonNullElse(Long.getLong("yike.seed"), 1L);
    private static final int HISTORIES = Objects.requireNonNullElse(Integer.getInteger("yike.histories"), QUICK_RUN);

    @Test
    void everyHistoryKeepsThePromisesAndTheInvariants() throws Exception {
        List<String> failures = new ArrayList<>();
        Set<String> covered = new TreeSet<>();
        Set<String> reported = new HashSet<>();
        try (var services = new SteppedServices()) {
            for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
                advanceToMondayMorning(services);
                var district = new District(services, seed);
                try {
                    new RandomHistory(district).run();
                    assertThat(services.violatedInvariants().stream().filter(reported::add))
                            .isEmpty();
                } catch (AssertionError | RuntimeException failure) {
                    failures.add("%s%nFAILED with -Dyike.seed=%d -Dyike.histories=1: %s"
                            .formatted(String.join("\n", district.log), seed, failure));
                    System.out.println(failures.getLast());
                }
                System.out.printf(
                        "Seed %d: %d orders, checksum %08x%n", seed, district.sales.size(), district.log.hashCode());
                covered.addAll(district.covered);
            }
            if (failures.isEmpty()) {
                advanceToMondayMorning(services);
                new RandomCarts(services, FIRST_SEED).run();
                advanceToMondayMorning(services);
                new RandomGoods(services, FIRST_SEED).run().forEach(happening -> covered.add("goods: " + happening));
                advanceToMondayMorning(services);
                new CourierOnlyOrders(new District(services, FIRST_SEED + HISTORIES)).run();
                assertThat(services.violatedInvariants()).isEmpty();
            }
        }

        assertThat(failures)
                .withFailMessage(() -> String.join("\n\n", failures))
                .isEmpty();
        if (FIRST_SEED == 1 && HISTORIES >= QUICK_RUN) {
            assertThat(covered)
                    .containsAll(Stream.of(Kind.values())
                            .map(kind -> kind + " completed")
                            .toList())
                    .contains("goods: another number", "goods: decline", "goods: timeout", "goods: passing on")
                    .contains("goods: accepted for later", "goods: failed", "goods: a dearer store")
                    .contains(
                            "goods: decline among chains", "goods: timeout among chains", "goods: failed among chains")
                    .contains("goods: passing on among chains", "goods: accepted for later among chains")
                    .contains("shortage", "weight", "substitute", "price change", "pause", "closed day")
                    .contains(
                            "postponement with an entered order",
                            "cancelled round with an entered order",
                            "hand-over by the organiser",
                            "new organiser")
                    .contains("postponement", "cancellation", "refund", "refund of an item", "erasure")
                    .contains("courier", "own delivery", "wrong tap", "nobody home", "late hand-over", "second trip")
                    .contains(
                            "other payment",
                            "corrected payment",
                            "operator's correction",
                            "goods_damaged",
                            "passing on")
                    .contains(
                            "quote at a special price",
                            "returned coupon",
                            "shortage with a coupon",
                            "cancellation with a coupon")
                    .contains("refund with a coupon", "refund of an item with a coupon", "wrong tap with a coupon");
        }
    }

    /// Starts every history at the same time of the week, after the orders of a failed one have ended.
    private static void advanceToMondayMorning(SteppedServices services) {
        Instant start = services.now()
                .atZone(Shop.ZONE)
                .plusWeeks(2)
                .with(DayOfWeek.MONDAY)
                .with(LocalTime.of(8, 0))
                .toInstant();
        while (services.now().isBefore(start)) {
            services.advance(start);
        }
    }
}
