package io.yike.store.inventory.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.payments.Money;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ItemTest {

    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");

    @Test
    void canBeReservedOnlyWhileItIsOnSaleAndNotMissing() {
        assertThat(inStock(Item.Sale.ON).canReserve(1, 0, NOW)).isTrue();
        assertThat(inStock(new Item.Sale(false, NOW, null, null, false)).canReserve(1, 0, NOW))
                .isFalse();
        assertThat(inStock(new Item.Sale(true, null, NOW, null, false)).canReserve(1, 0, NOW))
                .isFalse();
    }

    private static Item inStock(Item.Sale sale) {
        var tea = new Description("Tea", new Money(500, "CNY"));
        return new Item(
                UUID.randomUUID(),
                "tea",
                tea,
                Pricing.NONE,
                sale,
                new Stock(5, 0, 0),
                null,
                null,
                NOW,
                Provenance.NONE);
    }
}
