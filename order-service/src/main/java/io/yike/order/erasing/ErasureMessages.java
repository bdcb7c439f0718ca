package io.yike.order.erasing;

import io.yike.contracts.event.ResidentForgottenByBooking;
import io.yike.contracts.event.ResidentForgottenByCity;
import io.yike.contracts.event.ResidentForgottenByDispatch;
import io.yike.contracts.event.ResidentForgottenByIdentity;
import io.yike.contracts.event.ResidentForgottenByRecycling;
import io.yike.contracts.event.ResidentForgottenByWebhook;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import java.time.Instant;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What the other services tell when they have forgotten a resident.
@Configuration(proxyBeanMethods = false)
class ErasureMessages {

    private final Erasures erasures;

    ErasureMessages(Erasures erasures) {
        this.erasures = erasures;
    }

    @Bean
    EventHandler<ResidentForgottenByBooking> forgottenByBooking() {
        return EventHandler.of(
                ResidentForgottenByBooking.TYPE,
                ResidentForgottenByBooking.class,
                ResidentForgottenByBooking::erasureId,
                event -> forgotten(
                        "booking-service",
                        event.data().erasureId(),
                        event.data().forgottenAt()));
    }

    @Bean
    EventHandler<ResidentForgottenByCity> forgottenByCity() {
        return EventHandler.of(
                ResidentForgottenByCity.TYPE,
                ResidentForgottenByCity.class,
                ResidentForgottenByCity::erasureId,
                event -> forgotten(
                        "city-service", event.data().erasureId(), event.data().forgottenAt()));
    }

    @Bean
    EventHandler<ResidentForgottenByDispatch> forgottenByDispatch() {
        return EventHandler.of(
                ResidentForgottenByDispatch.TYPE,
                ResidentForgottenByDispatch.class,
                ResidentForgottenByDispatch::erasureId,
                event -> forgotten(
                        "dispatch-service",
                        event.data().erasureId(),
                        event.data().forgottenAt()));
    }

    @Bean
    EventHandler<ResidentForgottenByIdentity> forgottenByIdentity() {
        return EventHandler.of(
                ResidentForgottenByIdentity.TYPE,
                ResidentForgottenByIdentity.class,
                ResidentForgottenByIdentity::erasureId,
                event -> forgotten(
                        "identity-service",
                        event.data().erasureId(),
                        event.data().forgottenAt()));
    }

    @Bean
    EventHandler<ResidentForgottenByRecycling> forgottenByRecycling() {
        return EventHandler.of(
                ResidentForgottenByRecycling.TYPE,
                ResidentForgottenByRecycling.class,
                ResidentForgottenByRecycling::erasureId,
                event -> forgotten(
                        "recycling-service",
                        event.data().erasureId(),
                        event.data().forgottenAt()));
    }

    @Bean
    EventHandler<ResidentForgottenByWebhook> forgottenByWebhook() {
        return EventHandler.of(
                ResidentForgottenByWebhook.TYPE,
                ResidentForgottenByWebhook.class,
                ResidentForgottenByWebhook::erasureId,
                event -> forgotten(
                        "webhook-service",
                        event.data().erasureId(),
                        event.data().forgottenAt()));
    }

    private EventOutcome forgotten(String service, UUID erasureId, Instant at) {
        return erasures.forgotten(erasureId, service, at)
                ? EventOutcome.applied()
                : EventOutcome.ignored("no such erasure was requested here");
    }
}
