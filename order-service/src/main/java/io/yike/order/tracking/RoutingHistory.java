package io.yike.order.tracking;

import io.yike.contracts.order.model.CandidateJson;
import io.yike.contracts.order.model.RoutingAttemptJson;
import io.yike.contracts.order.model.RoutingAttemptJson.OutcomeEnum;
import io.yike.contracts.order.model.RoutingFailureJson;
import io.yike.contracts.order.model.RoutingJson;
import io.yike.contracts.order.model.TimelineEntryJson;
import io.yike.contracts.store.client.RoutingsApi;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.jdbc.Row;
import io.yike.order.tracking.OrderVisibility.Visibility;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import tools.jackson.databind.json.JsonMapper;

/// Reconstructs how an order was routed. The offers and responses come from its timeline. The candidate stores, and the
/// reasons for skipping them, come from store-service, or from local tables for orders of earlier releases.
@Component
class RoutingHistory {

    private static final int WHOLE_TIMELINE = 10_000;

    private final Timeline timeline;
    private final JdbcClient jdbc;
    private final RoutingsApi stores;

    RoutingHistory(Timeline timeline, JdbcClient jdbc, ServiceClients clients) {
        this.timeline = timeline;
        this.jdbc = jdbc;
        this.stores = clients.create(RoutingsApi.class, "store-service");
    }

    /// Returns the order's routing history. Do not call it in a transaction.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if store-service does not respond
    RoutingJson of(UUID orderId) {
        RoutingJson search = new RoutingJson(orderId, new ArrayList<>());
        timeline.list(orderId, null, 0, WHOLE_TIMELINE)
                .forEach(entry -> apply(search, entry.view(Visibility.EVERYTHING)));
        addCandidates(search);
        return search;
    }

    private static void apply(RoutingJson search, TimelineEntryJson entry) {
        switch (entry.getType()) {
            case ORDER_OFFERED -> {
                // The response to the previous offer may arrive later, or never.
                closeOpenAttempt(search, OutcomeEnum.EXPIRED, entry);
                search.addAttemptsItem(attempt(entry));
            }
            case ORDER_OFFER_DECLINED ->
                search.getAttempts().stream()
                        .filter(attempt -> attempt.getOfferId().equals(entry.getOfferId()))
                        .forEach(attempt -> attempt.outcome(OutcomeEnum.DECLINED)
                                .answeredAt(entry.getAt())
                                .reason(entry.getReason())
                                .fault(entry.getFault()));
            case ORDER_OFFER_EXPIRED ->
                search.getAttempts().stream()
                        .filter(attempt -> attempt.getOfferId().equals(entry.getOfferId()))
                        .forEach(attempt -> attempt.outcome(OutcomeEnum.EXPIRED).answeredAt(entry.getAt()));
            case ORDER_ACCEPTED -> closeOpenAttempt(search, OutcomeEnum.ACCEPTED, entry);
            case ORDER_CANCELLED -> closeOpenAttempt(search, OutcomeEnum.WITHDRAWN, entry);
            case ORDER_UNFULFILLED -> {
                closeOpenAttempt(search, OutcomeEnum.WITHDRAWN, entry);
                search.failure(new RoutingFailureJson(
                        Objects.requireNonNull(entry.getReason()), entry.getAt(), new ArrayList<>()));
            }
            default -> {
                // The other entries are not about routing.
            }
        }
    }

    private static RoutingAttemptJson attempt(TimelineEntryJson offered) {
        return new RoutingAttemptJson(
                        Objects.requireNonNull(offered.getAttempt()),
                        Objects.requireNonNull(offered.getOfferId()),
                        Objects.requireNonNull(offered.getStoreId()),
                        OutcomeEnum.OPEN,
                        offered.getAt(),
                        new ArrayList<>())
                .storeName(offered.getStoreName())
                .storeSecondName(offered.getStoreSecondName())
                .expiresAt(offered.getExpiresAt())
                .promiseAt(offered.getPromiseAt());
    }

    /// Sets the outcome of the latest offer if it is still open.
    private static void closeOpenAttempt(RoutingJson search, OutcomeEnum outcome, TimelineEntryJson entry) {
        if (!search.getAttempts().isEmpty() && search.getAttempts().getLast().getOutcome() == OutcomeEnum.OPEN) {
            search.getAttempts().getLast().outcome(outcome).answeredAt(entry.getAt());
        }
    }

    private void addCandidates(RoutingJson search) {
        RoutingFailureJson failure = search.getFailure();
        Map<UUID, List<CandidateJson>> candidatesById = legacyCandidates(search.getOrderId());
        if (candidatesById.isEmpty() && !(search.getAttempts().isEmpty() && failure == null)) {
            List<CandidateJson> latest = latest(search.getOrderId());
            candidatesById.put(
                    failure == null ? search.getAttempts().getLast().getOfferId() : search.getOrderId(), latest);
        }
        for (RoutingAttemptJson attempt : search.getAttempts()) {
            attempt.candidates(candidatesById.getOrDefault(
                    attempt.getOfferId(),
                    List.of(new CandidateJson(attempt.getStoreId(), CandidateJson.VerdictEnum.OFFERED)
                            .name(attempt.getStoreName()))));
        }
        if (failure != null) {
            failure.candidates(candidatesById.getOrDefault(search.getOrderId(), List.of()));
        }
    }

    private List<CandidateJson> latest(UUID orderId) {
        try {
            var routing = stores.getRouting(orderId).getBody();
            return routing == null ? List.of() : candidates(routing.getCandidates());
        } catch (HttpClientErrorException.NotFound unknown) {
            return List.of();
        }
    }

    /// Returns the candidates that earlier releases stored: by offer id, and by order id for a routing that failed.
    private Map<UUID, List<CandidateJson>> legacyCandidates(UUID orderId) {
        Map<UUID, List<CandidateJson>> candidatesById = new HashMap<>();
        jdbc.sql("""
                        select offer_id as id, candidates from routing_attempt where order_id = :orderId
                        union all select order_id, candidates from routing_failure where order_id = :orderId
                        """)
                .param("orderId", orderId)
                .query(Row.to(row -> candidatesById.put(
                        row.uuid("id"),
                        List.of(JsonMapper.shared().readValue(row.text("candidates"), CandidateJson[].class)))))
                .list();
        return candidatesById;
    }

    private static List<CandidateJson> candidates(Object json) {
        return List.of(JsonMapper.shared().convertValue(json, CandidateJson[].class));
    }
}
