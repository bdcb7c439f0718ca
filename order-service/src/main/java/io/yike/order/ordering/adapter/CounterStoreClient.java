package io.yike.order.ordering.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.store.client.ServiceabilityApi;
import io.yike.contracts.store.model.DeclaredGoodsJson;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.OwnDeliveryJson;
import io.yike.contracts.store.model.PriceJson;
import io.yike.contracts.store.model.PricedLineJson;
import io.yike.contracts.store.model.ServiceabilityJson;
import io.yike.contracts.store.model.ServiceabilityQuestionJson;
import io.yike.contracts.store.model.WantedLineJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.CounterStores;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OwnDelivery;
import io.yike.order.ordering.domain.StoreAnswer;
import io.yike.order.quoting.domain.Article;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.ItemSource;
import io.yike.order.quoting.domain.Listing;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Requests the location and the prices of a counter order's store from store-service over HTTP.
@Component
class CounterStoreClient implements CounterStores {

    private static final Logger log = LoggerFactory.getLogger(CounterStoreClient.class);

    private final ServiceabilityApi stores;
    private final Clock clock;

    CounterStoreClient(ServiceClients clients, Clock clock) {
        this.stores = clients.create(ServiceabilityApi.class, "store-service");
        this.clock = clock;
    }

    @Override
    public Optional<StoreAnswer> findSuppliedGoods(Order order) {
        UUID storeId = order.placement().takenAt();
        if (storeId == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(
                            stores.askServiceability(request(order, storeId)).getBody())
                    .flatMap(body -> answer(order, storeId, body));
        } catch (RuntimeException failure) {
            log.warn("Querying store-service for the goods of a counter order failed: {}", failure.toString());
            return Optional.empty();
        }
    }

    private static ServiceabilityQuestionJson request(Order order, UUID storeId) {
        ServiceabilityQuestionJson request = new ServiceabilityQuestionJson(
                        FulfilmentJson.fromValue(WireValues.wireValue(order.fulfilment())),
                        order.lines().stream().map(line -> wanted(line.item())).toList())
                .storeId(storeId);
        Coordinate destination = order.placement().destination();
        return destination == null
                ? request
                : request.destination(new GeoPointJson(destination.latitude(), destination.longitude()));
    }

    private static WantedLineJson wanted(BasketLine item) {
        ItemSource.Unlisted unlisted = item.unlisted();
        return new WantedLineJson(item.sku(), item.quantity())
                .weightGrams(item.weightGrams())
                .unlisted(
                        unlisted == null
                                ? null
                                : new DeclaredGoodsJson(
                                        Objects.requireNonNull(item.name()),
                                        new PriceJson(
                                                item.unitPrice().amount(),
                                                item.unitPrice().currency()),
                                        unlisted.ageCheck(),
                                        unlisted.needsNoLicence()));
    }

    private Optional<StoreAnswer> answer(Order order, UUID storeId, ServiceabilityJson body) {
        GeoPointJson point = body.getStorePoint();
        Integer promiseSeconds = body.getPromiseSeconds();
        List<PricedLineJson> priced = body.getLines();
        if (point == null || promiseSeconds == null || priced == null) {
            return Optional.empty();
        }
        Map<Article, PricedLineJson> byArticle = priced.stream()
                .collect(Collectors.toMap(
                        line -> new Article(line.getSku(), line.getWeightGrams()),
                        Function.identity(),
                        (first, _) -> first));
        if (!order.lines().stream()
                .allMatch(line -> byArticle.containsKey(line.item().article()))) {
            return Optional.empty();
        }
        List<StoreAnswer.Line> lines =
                order.lines().stream().map(line -> line(line, byArticle)).toList();
        Instant now = clock.instant();
        Money total = lines.stream()
                .map(line -> line.storeUnitPrice().times(line.quantity()))
                .reduce(Money.zero(order.total().currency()), Money::plus);
        Instant promise = now.plusSeconds(promiseSeconds);
        return Optional.of(new StoreAnswer(
                storeId,
                null,
                new Coordinate(point.getLat(), point.getLng()),
                lines,
                total,
                promise,
                promise,
                now,
                null,
                null,
                null,
                Boolean.TRUE.equals(body.getAgeRestricted()),
                false,
                ownDelivery(body.getOwnDelivery()),
                null,
                false));
    }

    private static @Nullable OwnDelivery ownDelivery(@Nullable OwnDeliveryJson setting) {
        return setting == null || setting == OwnDeliveryJson.NEVER ? null : OwnDelivery.valueOf(setting.name());
    }

    private static StoreAnswer.Line line(Line line, Map<Article, PricedLineJson> byArticle) {
        PricedLineJson priced = byArticle.get(line.item().article());
        Money price = priced == null
                ? line.item().unitPrice()
                : new Money(
                        priced.getStoreUnitPrice().getAmount(),
                        priced.getStoreUnitPrice().getCurrency());
        return new StoreAnswer.Line(
                line.number(),
                line.item().sku(),
                line.item().quantity(),
                FilledLine.LineOutcome.AS_ORDERED,
                price,
                Listing.NONE,
                null,
                line.item().weightGrams(),
                null);
    }
}
