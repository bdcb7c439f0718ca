package io.yike.platform.check;

import java.util.List;
import java.util.stream.Stream;

/// The rules that one database can be asked about.
final class Rules {

    private Rules() {}

    static List<Rule> all() {
        return Stream.of(
                        OrderRules.all(),
                        MoneyRules.all(),
                        RoundRules.all(),
                        ProgrammeRules.all(),
                        NeighbourRules.all(),
                        MessageRules.all())
                .flatMap(List::stream)
                .toList();
    }
}
