package io.yike.benchmarks.dispatch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// First come, first served: each order, oldest first, gets the nearest free courier.
final class NearestFirst implements Dispatcher {

    @Override
    public List<Instruction> decide(Moment moment) {
        List<OnDuty> freeCouriers = new ArrayList<>(moment.couriers().stream()
                .filter(courier -> courier.isFree(moment.minute()))
                .toList());
        List<Instruction> instructions = new ArrayList<>();
        for (int order : moment.waiting()) {
            freeCouriers.stream()
                    .filter(courier -> moment.canPickUp(courier, order))
                    .min(Comparator.<OnDuty>comparingInt(courier -> moment.minutesToRestaurant(courier, order))
                            .thenComparingInt(OnDuty::index))
                    .ifPresent(nearest -> {
                        freeCouriers.remove(nearest);
                        instructions.add(new Instruction(nearest.index(), order));
                    });
        }
        return instructions;
    }
}
