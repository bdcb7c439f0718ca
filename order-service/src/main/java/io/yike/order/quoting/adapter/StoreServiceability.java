package io.yike.order.quoting.adapter;

import io.yike.contracts.store.client.ServiceabilityApi;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.GeoPointJson;
import io.yike.contracts.store.model.PriceJson;
import io.yike.contracts.store.model.PricedLineJson;
import io.yike.contracts.store.model.ServiceabilityJson;
import io.yike.contracts.store.model.ServiceabilityQuestionJson;
import io.yike.contracts.store.model.TimeWindowJson;
import io.yike.contracts.store.model.WantedLineJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.SandboxSettings;
import io.yike.order.quoting.Serviceability;
import io.yike.order.quoting.domain.Article;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Missing;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.StorePriceLimit;
import io.yike.order.quoting.domain.Substitution;
import io.yike.order.quoting.domain.Wanted;
import io.yike.order.quoting.domain.WantedLine;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Asks store-service over HTTP. Whatever goes wrong on the way is silence: each caller knows what to do about that.
@Component
class StoreServiceability implements Serviceability {

    private static final Logger log = LoggerFactory.getLogger(StoreServiceability.class);

    /// What is said to who tests: a shop round the corner has everything.
    private static final Answer PLAYED = new Answer.Reachable(400, null, 900, Map.of(), List.of(), null, null, false);

    private final ServiceabilityApi stores;
    private final String currency;
    private final SandboxSettings sandbox;
    private final StorePriceLimit defaultLimit;

    StoreServiceability(ServiceClients clients, OrderSettings settings, SandboxSettings sandbox) {
        this.sandbox = sandbox;
        this.defaultLimit = settings.basket().storePriceLimit();
        this.currency = settings.currency();
        this.stores = clients.create(ServiceabilityApi.class, "store-service");
    }

    @Override
    public Answer ask(Wanted wanted, Buyer buyer, boolean test) {
        if (sandbox.isForTests(buyer.platformId())) {
            return PLAYED;
        }
        try {
            return answer(
                    wanted, stores.askServiceability(question(wanted, test)).getBody());
        } catch (RuntimeException noAnswer) {
            log.warn("Requesting a basket's serviceability from store-service failed: {}", noAnswer.toString());
            return new Answer.Silent();
        }
    }

    private Answer answer(Wanted wanted, @Nullable ServiceabilityJson body) {
        if (body == null || body.getServiceable() == null) {
            return new Answer.Silent();
        }
        if (!body.getServiceable()) {
            return new Answer.NotReachable(
                    body.getReason() == null ? "no_store" : body.getReason().getValue());
        }
        Integer promiseSeconds = body.getPromiseSeconds();
        if (promiseSeconds == null) {
            return new Answer.Silent();
        }
        Integer roadMetres = body.getRoadMetres();
        Integer metres = body.getDistanceMetres();
        List<Missing> missing = missing(body.getMissing());
        return new Answer.Reachable(
                metres == null ? 0 : metres,
                roadMetres == null ? null : roadMetres.longValue(),
                promiseSeconds,
                prices(wanted, body.getLines(), missing),
                missing,
                body.getStoreId(),
                body.getStoreName(),
                Boolean.TRUE.equals(body.getAgeRestricted()));
    }

    private static List<Missing> missing(@Nullable List<WantedLineJson> lines) {
        return lines == null
                ? List.of()
                : lines.stream()
                        .map(line -> new Missing(line.getSku(), line.getQuantity()))
                        .toList();
    }

    /// What the store has nothing of costs nothing there.
    private Map<Article, Money> prices(Wanted wanted, @Nullable List<PricedLineJson> lines, List<Missing> missing) {
        Map<Article, Money> prices = new HashMap<>();
        wanted.lines().stream()
                .filter(line -> missing.stream().anyMatch(gone -> gone.sku().equals(line.sku())))
                .forEach(line -> prices.put(line.article(), Money.zero(currency)));
        if (lines != null) {
            lines.forEach(line -> prices.put(
                    new Article(line.getSku(), line.getWeightGrams()),
                    new Money(
                            line.getStoreUnitPrice().getAmount(),
                            line.getStoreUnitPrice().getCurrency())));
        }
        return prices;
    }

    /// What the buyer named is the most they pay, unless they stand at the counter. A platform sells at its own prices,
    /// and says by itself what a store may ask.
    private WantedLineJson line(Wanted wanted, WantedLine line) {
        // A round holds a line in full or not at all.
        Substitution substitution = wanted.stores().roundId() == null ? line.substitution() : Substitution.REFUSED;
        WantedLineJson asked = new WantedLineJson(line.sku(), line.quantity())
                .weightGrams(line.weightGrams())
                .substitution(WantedLineJson.SubstitutionEnum.fromValue(WireValues.word(substitution)));
        Money named = line.named();
        Money own = wanted.pricedBy() == PricedBy.PLATFORM ? line.storePriceAtMost() : named;
        if (wanted.storeId() != null) {
            return asked;
        }
        if (own != null) {
            return asked.unitPrice(price(own));
        }
        if (named == null) {
            return asked;
        }
        // A store compares totals, so default limits in the total of the platform's own would loosen those.
        return wanted.lines().stream().anyMatch(each -> each.storePriceAtMost() != null)
                ? asked.defaultUnitPrice(price(defaultLimit.of(named)))
                : asked.unitPrice(price(defaultLimit.of(named)));
    }

    private static PriceJson price(Money money) {
        return new PriceJson(money.amount(), money.currency());
    }

    private ServiceabilityQuestionJson question(Wanted wanted, boolean test) {
        ServiceabilityQuestionJson question = new ServiceabilityQuestionJson(
                FulfilmentJson.fromValue(WireValues.word(wanted.fulfilment())),
                wanted.lines().stream().map(line -> line(wanted, line)).toList());
        Coordinate destination = wanted.destination();
        if (destination != null) {
            question.destination(new GeoPointJson(destination.latitude(), destination.longitude()));
        }
        Window window = wanted.window();
        if (window != null) {
            question.window(new TimeWindowJson(
                    window.start().atOffset(ZoneOffset.UTC), window.end().atOffset(ZoneOffset.UTC)));
        }
        UUID storeId = wanted.storeId();
        if (storeId != null) {
            question.storeId(storeId);
        }
        List<UUID> except = wanted.stores().except();
        return question.onlyStoreId(wanted.stores().only())
                .exceptStoreIds(except.isEmpty() ? null : except)
                .includeKept((wanted.underProgramme() || wanted.stores().roundId() != null) ? Boolean.TRUE : null)
                .prepaid(wanted.prepaid() ? Boolean.TRUE : null)
                .test(test ? Boolean.TRUE : null);
    }
}
