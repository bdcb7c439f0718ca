package io.yike.order.ordering.adapter;

import io.yike.contracts.order.model.TakeBackJson;
import io.yike.contracts.order.model.TakeBackJson.StateEnum;
import io.yike.contracts.order.model.TimeWindowJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.renewing.TakeBack;
import io.yike.order.renewing.TakeBack.State;
import java.time.Instant;
import java.util.UUID;

/// Old appliances that go along, as the contract shows them.
final class TakeBackViews {

    private TakeBackViews() {}

    static TakeBackJson view(TakeBack takeBack) {
        return switch (takeBack.state()) {
            case State.Wanted() -> new TakeBackJson(StateEnum.WANTED);
            case State.Asked() -> new TakeBackJson(StateEnum.ASKED);
            case State.Booked(UUID pickupId, Instant start, Instant end) ->
                new TakeBackJson(StateEnum.BOOKED)
                        .pickupId(pickupId)
                        .window(new TimeWindowJson(WireValues.time(start), WireValues.time(end)));
            case State.Declined(String reason) -> new TakeBackJson(StateEnum.REFUSED).reason(reason);
            case State.Withdrawn() -> new TakeBackJson(StateEnum.WITHDRAWN);
        };
    }
}
