package io.yike.store.routing;

import io.yike.kit.event.BatchPreparation;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/// Locks and loads the routings of a batch of events with one query.
@Component
class LoadRoutingsOfBatch implements BatchPreparation {

    private final Routings routings;

    LoadRoutingsOfBatch(Routings routings) {
        this.routings = routings;
    }

    @Override
    public void prepare(List<JsonNode> batch) {
        Set<UUID> orderIds = BatchPreparation.ids(batch, "orderId");
        if (orderIds.size() > 1) {
            routings.lockAhead(orderIds);
        }
    }
}
