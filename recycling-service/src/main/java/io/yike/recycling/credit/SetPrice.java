package io.yike.recycling.credit;

import io.yike.payments.Money;
import io.yike.recycling.credit.domain.Price;
import io.yike.recycling.points.domain.Material;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Sets what a kilogram, and a piece, is worth from a time on. The past keeps its prices.
@Component
public class SetPrice {

    private final Prices prices;
    private final Clock clock;

    SetPrice(Prices prices, Clock clock) {
        this.prices = prices;
        this.clock = clock;
    }

    /// What became of it.
    public sealed interface Answer {
        record Set(Price price) implements Answer {}

        record ValidFromPast() implements Answer {}

        /// A price that begins later, or then, is set already.
        record ValidFromNotLast() implements Answer {}
    }

    /// Sets the price.
    ///
    /// @param from when it takes effect; null for now
    @Transactional
    public Answer set(Material material, Money perKilogram, Money perPiece, @Nullable Instant from) {
        Optional<Price> latest = prices.findLatestLocked(material);
        Instant now = clock.instant();
        Instant validFrom = from == null ? now : from;
        if (validFrom.isBefore(now)) {
            return new Answer.ValidFromPast();
        }
        if (latest.isPresent() && !latest.get().validFrom().isBefore(validFrom)) {
            return new Answer.ValidFromNotLast();
        }
        Price price = new Price(material, perKilogram, perPiece, validFrom, null);
        prices.follow(price);
        return new Answer.Set(price);
    }
}
