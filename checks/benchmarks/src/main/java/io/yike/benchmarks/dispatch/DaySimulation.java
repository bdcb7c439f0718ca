package io.yike.benchmarks.dispatch;

import io.yike.benchmarks.dispatch.Dispatcher.Instruction;
import io.yike.benchmarks.dispatch.Dispatcher.Moment;
import io.yike.benchmarks.dispatch.Dispatcher.OnDuty;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Simulates a day minute by minute and logs the dispatcher's assignments. [DayScore] scores the log independently of
/// this class.
final class DaySimulation {

    private final MealDelivery instance;
    private final MealDelivery.Place[] place;
    private final int[] freeAt;

    private DaySimulation(MealDelivery instance) {
        this.instance = instance;
        this.place =
                instance.couriers().stream().map(MealDelivery.Courier::start).toArray(MealDelivery.Place[]::new);
        this.freeAt = instance.couriers().stream()
                .mapToInt(MealDelivery.Courier::onAt)
                .toArray();
    }

    /// A log entry: the order was assigned to the courier at this minute.
    record Assignment(int minute, int courier, int order) {}

    static List<Assignment> run(MealDelivery instance, Dispatcher dispatcher) {
        return new DaySimulation(instance).run(dispatcher);
    }

    private List<Assignment> run(Dispatcher dispatcher) {
        List<Integer> byPlacement = IntStream.range(0, instance.orders().size())
                .boxed()
                .sorted(Comparator.comparingInt(
                        order -> instance.orders().get(order).placedAt()))
                .toList();
        int end = instance.couriers().stream()
                .mapToInt(MealDelivery.Courier::offAt)
                .max()
                .orElse(0);
        List<Assignment> log = new ArrayList<>();
        List<Integer> waiting = new ArrayList<>();
        int next = 0;
        for (int minute = 0; minute <= end; minute++) {
            while (next < byPlacement.size()
                    && instance.orders().get(byPlacement.get(next)).placedAt() <= minute) {
                waiting.add(byPlacement.get(next));
                next++;
            }
            if (waiting.isEmpty()) {
                continue;
            }
            Set<Integer> assignedOrders = new HashSet<>();
            Map<Integer, List<MealDelivery.Order>> bundles = new LinkedHashMap<>();
            for (Instruction instruction :
                    dispatcher.decide(new Moment(minute, instance, List.copyOf(waiting), onDuty(minute)))) {
                log.add(new Assignment(minute, instruction.courier(), instruction.order()));
                assignedOrders.add(instruction.order());
                bundles.computeIfAbsent(instruction.courier(), _ -> new ArrayList<>())
                        .add(instance.orders().get(instruction.order()));
            }
            for (Map.Entry<Integer, List<MealDelivery.Order>> bundle : bundles.entrySet()) {
                deliver(minute, bundle.getKey(), bundle.getValue());
            }
            waiting.removeAll(assignedOrders);
        }
        return log;
    }

    private List<OnDuty> onDuty(int minute) {
        return IntStream.range(0, instance.couriers().size())
                .filter(courier -> instance.couriers().get(courier).onAt() <= minute)
                .filter(courier -> instance.couriers().get(courier).offAt() >= minute)
                .mapToObj(courier -> new OnDuty(courier, place[courier], freeAt[courier]))
                .toList();
    }

    private void deliver(int minute, int courier, List<MealDelivery.Order> bundle) {
        MealDelivery.Place at = bundle.getFirst().restaurant();
        int time = minute + instance.minutes(place[courier], at) + instance.pickupMinutes() / 2;
        for (MealDelivery.Order order : bundle) {
            time = Math.max(time, order.readyAt());
        }
        time += instance.pickupMinutes() - instance.pickupMinutes() / 2;
        for (MealDelivery.Order order : bundle) {
            time += instance.minutes(at, order.door()) + instance.dropoffMinutes();
            at = order.door();
        }
        freeAt[courier] = time;
        place[courier] = at;
    }
}
