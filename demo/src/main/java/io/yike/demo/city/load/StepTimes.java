package io.yike.demo.city.load;

import io.yike.contracts.order.model.TimelineEntryJson;
import io.yike.contracts.order.model.TimelineTypeJson;
import io.yike.demo.city.Formats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/// Collects the durations of the steps of many orders.
final class StepTimes {

    private final Map<Step, List<Double>> seconds = new EnumMap<>(Step.class);

    /// Adds the steps that the order went through.
    synchronized void add(List<TimelineEntryJson> timeline) {
        for (var step : Step.values()) {
            var from = at(timeline, step.from);
            var to = at(timeline, step.to);
            if (from.isPresent() && to.isPresent() && to.getAsDouble() >= from.getAsDouble()) {
                seconds.computeIfAbsent(step, _ -> new ArrayList<>()).add(to.getAsDouble() - from.getAsDouble());
            }
        }
    }

    /// One line per step, under a heading.
    synchronized List<String> table() {
        var lines = new ArrayList<String>();
        lines.add("%-26s %9s %9s %7s".formatted("step", "p50", "p95", "orders"));
        for (var step : Step.values()) {
            var times = seconds.get(step);
            if (times != null) {
                lines.add("%-26s %s %s %7d"
                        .formatted(
                                step.title,
                                Formats.seconds(percentile(times, 50)),
                                Formats.seconds(percentile(times, 95)),
                                times.size()));
            }
        }
        return lines;
    }

    /// The nearest-rank percentile: the smallest value that at least this percentage of the values do not exceed.
    static double percentile(List<Double> values, int percent) {
        var sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        int rank = Math.ceilDiv(percent * sorted.size(), 100);
        return sorted.get(Math.max(1, rank) - 1);
    }

    /// The time of the last entry of this type. An order that one store declines is offered again, so a type can
    /// repeat.
    private static OptionalDouble at(List<TimelineEntryJson> timeline, TimelineTypeJson type) {
        return timeline.stream()
                .filter(entry -> entry.getType() == type)
                .mapToDouble(TimelineEntryJson::getSecondsSincePlaced)
                .max();
    }

    private enum Step {
        AUTHORISED("placed → authorised", TimelineTypeJson.ORDER_PLACED, TimelineTypeJson.ORDER_AUTHORISED),
        OFFERED("authorised → last offer", TimelineTypeJson.ORDER_AUTHORISED, TimelineTypeJson.ORDER_OFFERED),
        ACCEPTED("last offer → accepted", TimelineTypeJson.ORDER_OFFERED, TimelineTypeJson.ORDER_ACCEPTED),
        READY("accepted → ready", TimelineTypeJson.ORDER_ACCEPTED, TimelineTypeJson.ORDER_READY),
        ASSIGNED("accepted → courier assigned", TimelineTypeJson.ORDER_ACCEPTED, TimelineTypeJson.DELIVERY_ASSIGNED),
        PICKED_UP("assigned → picked up", TimelineTypeJson.DELIVERY_ASSIGNED, TimelineTypeJson.DELIVERY_PICKED_UP),
        DELIVERED("picked up → delivered", TimelineTypeJson.DELIVERY_PICKED_UP, TimelineTypeJson.DELIVERY_DELIVERED),
        COMPLETED("placed → completed", TimelineTypeJson.ORDER_PLACED, TimelineTypeJson.ORDER_COMPLETED);

        private final String title;
        private final TimelineTypeJson from;
        private final TimelineTypeJson to;

        Step(String title, TimelineTypeJson from, TimelineTypeJson to) {
            this.title = title;
            this.from = from;
            this.to = to;
        }
    }
}
