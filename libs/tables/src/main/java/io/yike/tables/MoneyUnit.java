package io.yike.tables;

import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The unit that amounts of money are written in.
public enum MoneyUnit {
    /// Euros, yuan.
    MAJOR,
    /// Cents, fen.
    MINOR;

    /// Tells the unit of a column by all of its amounts: a list in yuan has a 3.50 somewhere, but most of its prices
    /// may be whole.
    public static final class Census {

        private static final BigDecimal ONE_MAJOR = BigDecimal.valueOf(100);

        private long money;
        private long whole;
        private long small;
        private long likeMinor;

        public void add(Figure figure) {
            if (figure.isMoney()) {
                money++;
            } else if (figure.value().signum() != 0) {
                whole++;
                boolean isSmall = figure.value().compareTo(ONE_MAJOR) < 0;
                small += isSmall ? 1 : 0;
                likeMinor += isSmall || figure.value().remainder(BigDecimal.TEN).signum() != 0 ? 0 : 1;
            }
        }

        /// Empty where the amounts could be in either.
        ///
        /// @param agreed the unit of whole amounts; null where nobody agreed on one
        public Optional<MoneyUnit> told(@Nullable MoneyUnit agreed) {
            if (money == 0) {
                // Hardly anything costs 0.12 or 1.28 yuan: 12 and 128 are yuan, and 350 may be fen.
                return likeMinor * 10 >= whole * 9 ? Optional.of(MINOR) : Optional.ofNullable(agreed);
            }
            // Hardly anything costs less than one yuan: what is below a hundred is not in fen.
            return money >= whole || small * 2 >= whole ? Optional.of(MAJOR) : Optional.empty();
        }
    }
}
