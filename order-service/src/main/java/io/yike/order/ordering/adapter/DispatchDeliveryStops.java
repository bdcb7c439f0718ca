package io.yike.order.ordering.adapter;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.DeliveryStops;
import io.yike.order.ordering.domain.DeliveryStep;
import io.yike.order.ordering.domain.DeliveryStop;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.OrderStatus;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.PutExchange;

/// Calls dispatch-service's `stopDelivery`.
@Component
class DispatchDeliveryStops implements DeliveryStops {

    /// Limits concurrent calls. Each caller holds a database connection, so a slow dispatch-service could
    /// otherwise exhaust the pool.
    private final Bulkhead concurrentStops = Bulkhead.of(
            "delivery-stops",
            BulkheadConfig.custom()
                    .maxConcurrentCalls(4)
                    .maxWaitDuration(Duration.ofMillis(500))
                    .build());

    private final Dispatch dispatch;

    DispatchDeliveryStops(ServiceClients clients) {
        this.dispatch = clients.create(Dispatch.class, "dispatch-service");
    }

    interface Dispatch {

        @PutExchange(url = "/v1/delivery-stops/{orderId}", contentType = "application/json")
        Response stopDelivery(@PathVariable("orderId") UUID orderId, @RequestBody Request request);
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Request(String reason, @Nullable String recallFault) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Response(
            String outcome,
            @Nullable UUID deliveryId,
            @Nullable UUID courierId,
            @Nullable UUID fleetId,
            @Nullable String fault) {}

    @Override
    public DeliveryStop stop(UUID orderId, OrderStatus ending, @Nullable Fault recallFault) {
        Request request = new Request(
                "order_" + WireValues.wireValue(ending),
                recallFault == null ? null : WireValues.wireValue(recallFault));
        try {
            return send(orderId, request);
        } catch (HttpClientErrorException.NotFound earlierRelease) {
            // dispatch-service is still on an earlier release without this route. The order's final event
            // then stops the delivery.
            return new DeliveryStop.Stopped(null);
        }
    }

    @Override
    public DeliveryStop stopIfUnassigned(UUID orderId) {
        return stopForChange(orderId, DeliveryStep.Detail.Cancelled.CHANGED_TO_PICKUP);
    }

    @Override
    public DeliveryStop stopForNextStore(UUID orderId) {
        return stopForChange(orderId, DeliveryStep.Detail.Cancelled.PASSED_ON);
    }

    private DeliveryStop stopForChange(UUID orderId, String reason) {
        try {
            return send(orderId, new Request(reason, null));
        } catch (HttpClientErrorException.BadRequest | HttpClientErrorException.NotFound earlierRelease) {
            throw new ServiceUnavailable("dispatch-service", earlierRelease);
        }
    }

    private DeliveryStop send(UUID orderId, Request request) {
        try {
            return outcome(concurrentStops.executeSupplier(() -> dispatch.stopDelivery(orderId, request)));
        } catch (BulkheadFullException full) {
            throw new ServiceUnavailable("dispatch-service", full);
        }
    }

    private static DeliveryStop outcome(Response response) {
        return switch (response.outcome()) {
            case "stopped" -> new DeliveryStop.Stopped(response.deliveryId());
            case "returning" ->
                new DeliveryStop.Returning(
                        Objects.requireNonNull(response.deliveryId()),
                        Objects.requireNonNull(response.courierId()),
                        response.fleetId(),
                        WireValues.constant(Fault.class, Objects.requireNonNull(response.fault())));
            case "in_transit" -> new DeliveryStop.InTransit();
            case "ended" -> new DeliveryStop.Ended();
            default -> throw new IllegalStateException("unknown outcome of a delivery stop: " + response.outcome());
        };
    }
}
