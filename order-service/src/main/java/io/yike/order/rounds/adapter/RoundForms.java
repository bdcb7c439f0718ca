package io.yike.order.rounds.adapter;

import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.store.client.CatalogueApi;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.ItemUnitJson;
import io.yike.contracts.store.model.ProductPageJson;
import io.yike.contracts.store.model.ProductSizeJson;
import io.yike.contracts.store.model.SellerJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.Programmes;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.quoting.JudgeBasket;
import io.yike.order.quoting.Serviceability;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.quoting.domain.Substitution;
import io.yike.order.quoting.domain.Wanted;
import io.yike.order.quoting.domain.WantedLine;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.Baskets;
import io.yike.order.wire.ProgrammeWishes;
import io.yike.order.wire.Wire;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Checks a new round, so that its store learns of a mistake before the buyers do. It calls store-service
/// and must run outside a transaction.
@Component
class RoundForms {

    private static final Duration TRY_AGAIN = Duration.ofSeconds(2);
    private static final int TRIAL_GRAMS = 500;

    private final CatalogueApi catalogue;
    private final JudgeBasket judgeBasket;
    private final Serviceability serviceability;
    private final Programmes programmes;
    private final ZoneId zone;

    RoundForms(
            ServiceClients clients,
            JudgeBasket judgeBasket,
            Serviceability serviceability,
            Programmes programmes,
            OrderSettings settings) {
        this.programmes = programmes;
        this.zone = settings.zone();
        this.catalogue = clients.create(CatalogueApi.class, "store-service");
        this.judgeBasket = judgeBasket;
        this.serviceability = serviceability;
    }

    /// Returns the terms of the request.
    ///
    /// @throws ProblemException 422 if no order could join such a round
    RoundTerms terms(UUID roundId, NewRoundJson request, Instant now) {
        Instant closesAt = stored(request.getClosesAt());
        Instant start = stored(request.getWindow().getStart());
        if (request.getMostOrders() < request.getFewestOrders()) {
            throw Wire.refused("round_limits_not_possible", "The maximum is below the minimum", "mostOrders");
        }
        if (!closesAt.isAfter(now)) {
            throw Wire.refused("round_closes_in_the_past", "The closing time has passed", "closesAt");
        }
        if (Duration.between(closesAt, start).compareTo(RoundTerms.PACKING_TIME) < 0) {
            throw Wire.refused(
                    "round_closes_too_late", "A round must close at least two hours before its window", "closesAt");
        }
        requireProgrammeFits(request, start);
        OffsetDateTime opensToAllAt = request.getOpensToAllAt();
        SellerJson store = seller(request.getStoreId());
        if (Boolean.TRUE.equals(store.getUnattended())) {
            throw Wire.refused("round_needs_staff", "An unattended store cannot hand out a round", "storeId");
        }
        Coordinate atStore =
                new Coordinate(store.getPoint().getLat(), store.getPoint().getLng());
        Coordinate point = request.getPoint() == null ? atStore : Wire.coordinate(request.getPoint());
        List<ProductSizeJson> items = items(request, atStore);
        Wanted trial = Baskets.accepted(judgeBasket.judge(new BasketRules.Wish(
                PricedBy.STORE,
                Kind.ROUTED,
                Fulfilment.PICKUP,
                null,
                List.of(trialLine(items.getFirst())),
                null,
                point,
                start,
                stored(request.getWindow().getEnd()),
                new StoreChoice(store.getStoreId(), List.of(), roundId))));
        requireServiceable(trial, store.getStoreId());
        return new RoundTerms(
                store.getStoreId(),
                store.getName(),
                request.getTitle(),
                items.stream()
                        .map(item -> new RoundTerms.Item(item.getSku(), item.getName()))
                        .toList(),
                closesAt,
                Objects.requireNonNull(trial.window()),
                request.getFewestOrders(),
                request.getMostOrders(),
                request.getPlace(),
                point,
                request.getProgrammeId(),
                opensToAllAt == null ? null : stored(opensToAllAt));
    }

    private void requireProgrammeFits(NewRoundJson request, Instant start) {
        UUID programmeId = request.getProgrammeId();
        OffsetDateTime opensToAllAt = request.getOpensToAllAt();
        if (opensToAllAt != null
                && (programmeId == null || opensToAllAt.isAfter(request.getClosesAt()) || opensToAllAt.getYear() < 1)) {
            throw Wire.refused(
                    "head_start_not_possible", "A head start needs a programme and ends by the close", "opensToAllAt");
        }
        if (programmeId == null) {
            return;
        }
        Programme programme = programmes
                .find(programmeId)
                .orElseThrow(() -> Wire.refused("programme_unknown", "No such programme", "programmeId"));
        ProgrammeRefusal refusal = programme.refusal(request.getStoreId(), LocalDate.ofInstant(start, zone));
        if (refusal != null) {
            throw ProgrammeWishes.refused(refusal);
        }
        for (int i = 0; i < request.getSkus().size(); i++) {
            if (programme.findGood(request.getSkus().get(i)).isEmpty()) {
                throw ProgrammeWishes.refused(
                        new ProgrammeRefusal(ProgrammeRefusal.Rule.ITEM_NOT_IN_PROGRAMME, "skus[" + i + "]"));
            }
        }
    }

    static ProblemException storeUnknown() {
        return Wire.refused("store_unknown", "No such store", "storeId");
    }

    private SellerJson seller(UUID storeId) {
        try {
            return Objects.requireNonNull(catalogue.getSeller(storeId).getBody());
        } catch (HttpClientErrorException.NotFound _) {
            throw storeUnknown();
        }
    }

    private List<ProductSizeJson> items(NewRoundJson request, Coordinate atStore) {
        List<String> skus = request.getSkus();
        ProductPageJson page = Objects.requireNonNull(catalogue
                .listProducts(
                        atStore.latitude(),
                        atStore.longitude(),
                        "wgs84",
                        FulfilmentJson.PICKUP,
                        null,
                        null,
                        String.join(",", skus),
                        request.getStoreId(),
                        "category",
                        null,
                        skus.size(),
                        true)
                .getBody());
        Map<String, ProductSizeJson> sold = page.getItems().stream()
                .flatMap(product -> product.getSizes().stream())
                .collect(Collectors.toMap(ProductSizeJson::getSku, Function.identity(), (first, _) -> first));
        for (int i = 0; i < skus.size(); i++) {
            if (!sold.containsKey(skus.get(i))) {
                throw Wire.refused("item_not_carried", "The store does not sell the item online", "skus[" + i + "]");
            }
        }
        return skus.stream()
                .distinct()
                .map(sku -> Objects.requireNonNull(sold.get(sku)))
                .toList();
    }

    private static WantedLine trialLine(ProductSizeJson item) {
        Integer grams = item.getUnit() == ItemUnitJson.WEIGHT ? TRIAL_GRAMS : null;
        return new WantedLine(item.getSku(), null, 1, null, Substitution.REFUSED, null, null, grams);
    }

    /// The store may enter the stock after it has opened the round.
    private void requireServiceable(Wanted trial, UUID storeId) {
        Serviceability.Answer answer = serviceability.ask(trial, new Buyer(Buyer.Role.STORE, storeId, null), false);
        if (answer instanceof Serviceability.Answer.Silent) {
            throw new ProblemException(Problem.unavailable(TRY_AGAIN));
        }
        if (answer instanceof Serviceability.Answer.NotReachable(String reason) && !reason.equals("item_sold_out")) {
            throw new ProblemException(Problem.unprocessable(
                            "round_not_serviceable",
                            "The store could not take an order of this round",
                            new FieldProblem(
                                    reason.equals("out_of_reach") ? "point" : "window", "round_not_serviceable", null))
                    .withDetail("The reason is " + reason));
        }
    }

    private static Instant stored(OffsetDateTime time) {
        return time.toInstant().truncatedTo(ChronoUnit.MICROS);
    }
}
