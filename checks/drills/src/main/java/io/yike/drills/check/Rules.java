package io.yike.drills.check;

import java.util.List;
import java.util.stream.Stream;

/// All invariants that can be checked within one database.
final class Rules {

    private Rules() {}

    static List<Rule> all() {
        return Stream.of(
                        OrderRules.all(),
                        MoneyRules.all(),
                        RoundRules.all(),
                        ProgrammeRules.all(),
                        CouponRules.all(),
                        BookingAndRecyclingRules.all(),
                        MessageRules.all())
                .flatMap(List::stream)
                .toList();
    }
}
