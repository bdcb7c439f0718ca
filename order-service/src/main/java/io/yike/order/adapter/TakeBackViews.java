package io.yike.order.adapter;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.TakeBackJson;
import io.yike.contracts.order.model.TakeBackJson.StateEnum;
import io.yike.kit.wire.WireValues;
import io.yike.order.takeback.TakeBack.State;
import java.time.Instant;
import java.util.UUID;

/// Converts the state of a take-back to its API form.
final class TakeBackViews {

    private TakeBackViews() {}

    static TakeBackJson view(State state) {
        return switch (state) {
            case State.Wanted() -> new TakeBackJson(StateEnum.WANTED);
            case State.Requested() -> new TakeBackJson(StateEnum.ASKED);
            case State.Booked(UUID pickupId, Instant start, Instant end) ->
                new TakeBackJson(StateEnum.BOOKED)
                        .pickupId(pickupId)
                        .window(new TimeWindowJson(WireValues.time(start), WireValues.time(end)));
            case State.Declined(String reason) -> new TakeBackJson(StateEnum.REFUSED).reason(reason);
            case State.Withdrawn() -> new TakeBackJson(StateEnum.WITHDRAWN);
        };
    }
}
