package io.yike.order.rounds.adapter;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.PortionsJson;
import io.yike.contracts.order.model.RoundKindJson;
import io.yike.contracts.order.model.RoundPostponementJson;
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
import io.yike.kit.problem.Stripped;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.ProgrammeRequests;
import io.yike.order.programmes.Programmes;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.quoting.BasketProblems;
import io.yike.order.quoting.CheckBasket;
import io.yike.order.quoting.Serviceability;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.quoting.domain.RequestedLine;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.quoting.domain.Substitution;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.ChangeRound;
import io.yike.order.rounds.PickupPoints;
import io.yike.order.rounds.domain.Meal;
import io.yike.order.rounds.domain.PickupPoint;
import io.yike.order.rounds.domain.PostponeRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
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
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Checks a new or postponed round, so that its store learns of a mistake before the buyers do. It calls store-service
/// and must run outside a transaction.
@Component
class RoundForms {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);
    private static final int SAMPLE_GRAMS = 500;

    private final CatalogueApi catalogue;
    private final CheckBasket checkBasket;
    private final Serviceability serviceability;
    private final Programmes programmes;
    private final PickupPoints points;
    private final ZoneId zone;
    private final Duration furthestWindow;

    RoundForms(
            ServiceClients clients,
            CheckBasket checkBasket,
            Serviceability serviceability,
            Programmes programmes,
            PickupPoints points,
            OrderSettings settings) {
        this.points = points;
        this.programmes = programmes;
        this.zone = settings.zone();
        this.furthestWindow = settings.basket().furthestWindow();
        this.catalogue = clients.create(CatalogueApi.class, "store-service");
        this.checkBasket = checkBasket;
        this.serviceability = serviceability;
    }

    /// Returns the terms of the request.
    ///
    /// @throws ProblemException 422 if no order could join such a round
    RoundTerms terms(UUID roundId, NewRoundJson request, Instant now) {
        Instant closesAt = toStoredPrecision(request.getClosesAt());
        Instant start = toStoredPrecision(request.getWindow().getStart());
        if (request.getMostOrders() < request.getFewestOrders()) {
            throw Wire.refused("round_limits_not_possible", "The maximum is below the minimum", "mostOrders");
        }
        Meal meal = meal(request);
        if (meal == null && request.getFewestOrders() == 0) {
            throw Wire.refused("round_limits_not_possible", "A group buy needs at least one order", "fewestOrders");
        }
        requireSoonEnough(meal, request.getWindow(), now);
        if (!closesAt.isAfter(now)) {
            throw Wire.refused("round_closes_in_the_past", "The closing time has passed", "closesAt");
        }
        if (Duration.between(closesAt, start).compareTo(RoundTerms.PACKING_TIME) < 0) {
            throw refused(PostponeRefusal.ROUND_CLOSES_TOO_LATE);
        }
        requireProgrammeFits(request, start);
        OffsetDateTime opensToAllAt = request.getOpensToAllAt();
        SellerJson store = seller(request.getStoreId());
        if (Boolean.TRUE.equals(store.getUnattended())) {
            throw Wire.refused("round_needs_staff", "An unattended store cannot hand out a round", "storeId");
        }
        Coordinate atStore =
                new Coordinate(store.getPoint().getLat(), store.getPoint().getLng());
        Place place = place(request, atStore);
        List<ProductSizeJson> items = items(request, atStore);
        RequestedBasket sample = BasketProblems.requireValid(checkBasket.check(new BasketRules.BasketInput(
                PricedBy.STORE,
                Kind.ROUTED,
                Fulfilment.PICKUP,
                null,
                List.of(sampleLine(items.getFirst())),
                null,
                place.point(),
                start,
                toStoredPrecision(request.getWindow().getEnd()),
                new StoreChoice(store.getStoreId(), List.of(), roundId, null))));
        requireServiceable(sample, store.getStoreId(), Set.of("item_sold_out"));
        return new RoundTerms(
                store.getStoreId(),
                store.getName(),
                request.getTitle(),
                items.stream()
                        .map(item -> new RoundTerms.Item(item.getSku(), item.getName(), item.getSecondName()))
                        .toList(),
                closesAt,
                Objects.requireNonNull(sample.window()),
                request.getFewestOrders(),
                request.getMostOrders(),
                place.name(),
                place.point(),
                request.getProgrammeId(),
                opensToAllAt == null ? null : toStoredPrecision(opensToAllAt),
                Objects.requireNonNullElse(request.getOrdersPerResident(), 1),
                new RoundTerms.SecondNames(
                        store.getSecondName(), Stripped.optional(request.getSecondTitle()), place.secondName()),
                place.atPoint(),
                meal);
    }

    private static @Nullable Meal meal(NewRoundJson request) {
        Map<String, Integer> portions = portions(request.getPortions(), request.getSkus());
        if (request.getKind() == RoundKindJson.MEAL) {
            return new Meal(Stripped.optional(request.getMenu()), portions);
        }
        if (request.getMenu() != null || !portions.isEmpty()) {
            throw ChangeRound.notAMeal(portions.isEmpty() ? "menu" : "portions");
        }
        return null;
    }

    /// @throws ProblemException 422 unless each limit is for one of these items
    static Map<String, Integer> portions(@Nullable List<PortionsJson> requested, List<String> skus) {
        Map<String, Integer> portions = Wire.portions(requested, "portions");
        if (!skus.containsAll(portions.keySet())) {
            throw Wire.refused("item_not_in_round", "The round does not offer the item", "portions");
        }
        return portions;
    }

    /// The basket rules allow a round the longer limit of a meal.
    private void requireSoonEnough(@Nullable Meal meal, TimeWindowJson window, Instant now) {
        if (meal == null && window.getEnd().toInstant().isAfter(now.plus(furthestWindow))) {
            throw BasketProblems.refused(new BasketRefusal(BasketRefusal.Rule.WINDOW_TOO_FAR_AHEAD, "window.end"));
        }
    }

    /// Where a round is handed out.
    ///
    /// @param name null for the store
    private record Place(
            @Nullable String name,
            @Nullable String secondName,
            Coordinate point,
            RoundTerms.@Nullable AtPoint atPoint) {}

    private Place place(NewRoundJson request, Coordinate atStore) {
        UUID pointId = request.getPickupPointId();
        if (pointId == null) {
            return new Place(
                    request.getPlace(),
                    request.getPlace() == null ? null : Stripped.optional(request.getSecondPlace()),
                    request.getPoint() == null ? atStore : Wire.coordinate(request.getPoint()),
                    null);
        }
        if (request.getPlace() != null || request.getPoint() != null) {
            throw Wire.refused(
                    "place_not_possible",
                    "The pickup point gives the round its place",
                    request.getPlace() == null ? "point" : "place");
        }
        PickupPoint.Terms terms = points.getInUse(pointId, request.getStoreId()).terms();
        return new Place(
                terms.name(),
                terms.secondName(),
                terms.point(),
                new RoundTerms.AtPoint(pointId, terms.shareBasisPoints()));
    }

    /// Returns the window to which a round is to be postponed.
    ///
    /// @throws ProblemException 422 if the request changes another term, or the store could not serve the window
    Window laterWindow(Round round, RoundPostponementJson request, Instant now) {
        RoundTerms terms = round.terms();
        List<String> skus = terms.items().stream().map(RoundTerms.Item::sku).toList();
        List<String> requestedSkus = request.getSkus();
        requireUnchanged("storeId", request.getStoreId(), terms.storeId());
        requireUnchanged("title", request.getTitle(), terms.title());
        requireUnchanged("skus", requestedSkus == null || requestedSkus.isEmpty() ? null : requestedSkus, skus);
        requireUnchanged("fewestOrders", request.getFewestOrders(), terms.fewestOrders());
        requireUnchanged("mostOrders", request.getMostOrders(), terms.mostOrders());

        Instant start = toStoredPrecision(request.getWindow().getStart());
        requireSoonEnough(terms.meal(), request.getWindow(), now);
        // Its orders have used that day's subsidies, and its regulars have chosen that weekday.
        if (terms.meal() != null
                && !LocalDate.ofInstant(start, zone)
                        .equals(LocalDate.ofInstant(terms.window().start(), zone))) {
            throw Wire.refused("meal_day_fixed", "A meal cannot move to another day", "window");
        }
        // The item does not matter, because only a refusal for the time counts.
        RequestedBasket sample = BasketProblems.requireValid(checkBasket.check(new BasketRules.BasketInput(
                PricedBy.STORE,
                Kind.ROUTED,
                Fulfilment.PICKUP,
                null,
                List.of(new RequestedLine(skus.getFirst(), null, 1, null, Substitution.REFUSED)),
                null,
                terms.point(),
                start,
                toStoredPrecision(request.getWindow().getEnd()),
                new StoreChoice(terms.storeId(), List.of(), round.id(), null))));
        UUID programmeId = terms.programmeId();
        ProgrammeRefusal refusal = programmeId == null
                ? null
                : programmes.find(programmeId).orElseThrow().refusal(terms.storeId(), LocalDate.ofInstant(start, zone));
        if (refusal != null) {
            throw ProgrammeRequests.refused(refusal);
        }
        requireServiceable(sample, terms.storeId(), Set.of("item_sold_out", "item_not_carried"));
        return Objects.requireNonNull(sample.window());
    }

    private static void requireUnchanged(String field, @Nullable Object requested, Object current) {
        if (requested != null && !requested.equals(current)) {
            throw Wire.refused("round_terms_fixed", "Only the times of a round can change", field);
        }
    }

    static ProblemException refused(PostponeRefusal refusal) {
        String code = WireValues.wireValue(refusal);
        return switch (refusal) {
            case ROUND_OVER ->
                new ProblemException(Problem.conflict(code, "The round was cancelled or its window has ended"));
            case ROUND_CLOSED ->
                new ProblemException(Problem.conflict(code, "The round has closed, so only its window can move"));
            case ROUND_NOT_LATER -> Wire.refused(code, "A round can only move to a later time", "window");
            case ROUND_CLOSES_TOO_LATE ->
                Wire.refused(code, "A round must close at least two hours before its window", "closesAt");
        };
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
            throw ProgrammeRequests.refused(refusal);
        }
        for (int i = 0; i < request.getSkus().size(); i++) {
            if (programme.findGood(request.getSkus().get(i)).isEmpty()) {
                throw ProgrammeRequests.refused(
                        new ProgrammeRefusal(ProgrammeRefusal.Rule.ITEM_NOT_IN_PROGRAMME, "skus[" + i + "]"));
            }
        }
    }

    static ProblemException storeUnknown() {
        return Wire.refused("store_unknown", "No such store", "storeId");
    }

    /// @throws ProblemException 422 unless the store is confirmed
    SellerJson seller(UUID storeId) {
        try {
            return Objects.requireNonNull(catalogue.getSeller(storeId, null).getBody());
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
                        true,
                        null,
                        null,
                        null)
                .getBody());
        Map<String, ProductSizeJson> itemsBySku = page.getItems().stream()
                .flatMap(product -> product.getSizes().stream())
                .collect(Collectors.toMap(ProductSizeJson::getSku, Function.identity(), (first, _) -> first));
        for (int i = 0; i < skus.size(); i++) {
            if (!itemsBySku.containsKey(skus.get(i))) {
                throw Wire.refused("item_not_carried", "The store does not sell the item online", "skus[" + i + "]");
            }
        }
        return skus.stream()
                .distinct()
                .map(sku -> Objects.requireNonNull(itemsBySku.get(sku)))
                .toList();
    }

    private static RequestedLine sampleLine(ProductSizeJson item) {
        Integer grams = item.getUnit() == ItemUnitJson.WEIGHT ? SAMPLE_GRAMS : null;
        return new RequestedLine(item.getSku(), null, 1, null, Substitution.REFUSED, null, null, grams, null);
    }

    /// Checks that the store could serve a sample order. Missing stock is accepted, because the store may enter it
    /// after opening the round.
    private void requireServiceable(RequestedBasket sample, UUID storeId, Set<String> acceptedReasons) {
        Serviceability.Answer answer = serviceability.check(sample, new Buyer(Buyer.Role.STORE, storeId, null), false);
        if (answer instanceof Serviceability.Answer.Unavailable) {
            throw new ProblemException(Problem.unavailable(RETRY_AFTER));
        }
        if (answer instanceof Serviceability.Answer.NotReachable(String reason, var _, var _)
                && !acceptedReasons.contains(reason)) {
            throw new ProblemException(Problem.unprocessable(
                            "round_not_serviceable",
                            "The store could not take an order of this round",
                            new FieldProblem(
                                    reason.equals("out_of_reach") ? "point" : "window", "round_not_serviceable", null))
                    .withDetail("The reason is " + reason));
        }
    }

    static Instant toStoredPrecision(OffsetDateTime time) {
        return time.toInstant().truncatedTo(ChronoUnit.MICROS);
    }
}
