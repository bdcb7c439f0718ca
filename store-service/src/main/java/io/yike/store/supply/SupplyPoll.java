package io.yike.store.supply;

import io.yike.contracts.dispatch.client.SupplyApi;
import io.yike.contracts.dispatch.model.SupplyJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.loop.Loop;
import io.yike.travel.Coordinate;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/// Polls dispatch-service for the courier supply every few seconds. If a poll fails, the last estimates stay until they
/// expire.
@Component
class SupplyPoll extends Loop {

    private static final Logger log = LoggerFactory.getLogger(SupplyPoll.class);

    private final SupplyApi dispatch;
    private final SupplyFeed feed;
    private final Duration interval;
    private boolean failing;

    SupplyPoll(ServiceClients clients, SupplyFeed feed, @Value("${yike.store.supply-poll:5s}") Duration interval) {
        super("supply");
        this.dispatch = clients.create(SupplyApi.class, "dispatch-service");
        this.feed = feed;
        this.interval = interval;
    }

    @Override
    protected Duration round() {
        try {
            SupplyJson supply = dispatch.getSupply().getBody();
            if (supply != null) {
                feed.update(supply.getAreas().stream()
                        .map(area -> new SupplyFeed.Area(
                                new Coordinate(
                                        area.getCentre().getLat(),
                                        area.getCentre().getLng()),
                                Duration.ofSeconds(area.getExpectedArrivalSeconds()),
                                area.getAt().toInstant()))
                        .toList());
                feed.updateHasCouriers(!Boolean.FALSE.equals(supply.getHasCouriers()));
                feed.updateCouriersOnShift(supply.getCouriersOnShift());
            }
            failing = false;
        } catch (RuntimeException failure) {
            if (!failing) {
                log.warn("Polling dispatch-service for the courier supply failed: {}", failure.getMessage());
            }
            failing = true;
        }
        return interval;
    }
}
