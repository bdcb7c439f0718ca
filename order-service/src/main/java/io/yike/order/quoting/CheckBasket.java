package io.yike.order.quoting;

import io.yike.order.OrderSettings;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.payments.Money;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Checks a requested basket against the city's basket rules.
@Component
public class CheckBasket {

    private final BasketRules rules;
    private final Clock clock;

    CheckBasket(OrderSettings settings, Clock clock) {
        this.rules = new BasketRules(
                settings.currency(),
                settings.basket().largestTotal(),
                settings.basket().largestDeclaredValue(),
                settings.basket().furthestWindow(),
                settings.basket().shortestWindow(),
                settings.basket().longestWindow());
        this.clock = clock;
    }

    /// Returns why goods with this total cannot be bought, or null if they can.
    public @Nullable BasketRefusal checkTotal(Money total, PricedBy pricedBy) {
        return rules.totalRefusal(total, pricedBy);
    }

    public BasketRules.Verdict check(BasketRules.BasketInput input) {
        return rules.check(input, clock.instant());
    }
}
