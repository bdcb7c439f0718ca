package io.yike.demo.city;

import io.yike.contracts.store.model.AcceptanceJson;
import io.yike.contracts.store.model.DeclineJson;
import io.yike.contracts.store.model.DeclineReasonJson;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.ItemJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.contracts.store.model.OfferStateJson;
import io.yike.contracts.store.model.StockCountJson;
import io.yike.demo.city.Clerk.Decision;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.SeededRandom;
import io.yike.demo.city.district.Shop;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The simulated point of sale of one store. It polls for offers, lets the clerk answer them, packs orders, reports
/// them as ready and hands over pickups.
public final class StoreTerminal implements Runnable {

    private static final System.Logger LOG = System.getLogger(StoreTerminal.class.getName());
    private static final int WAIT_SECONDS = 20;
    private static final Duration PAUSE_BETWEEN_POLLS = Duration.ofMillis(400);
    private static final int POLLS_FOR_COUNTER_ORDER = 60;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(800);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(3);

    private final Town town;
    private final Shop shop;
    private final UUID storeId;
    private final ApiClient client;
    private final Clerk clerk;
    private final Recipients recipients;
    private final Executor executor;
    private final Object recounting = new Object();

    /// The offers in progress, so that none is processed twice.
    private final Set<UUID> offersInProgress = ConcurrentHashMap.newKeySet();

    /// Whether all offers that were accepted earlier are being packed.
    private volatile boolean caughtUp;

    /// The orders that the simulated clerk looks at: all, until a visitor takes the role.
    private volatile Predicate<UUID> isInCharge = _ -> true;

    private volatile Predicate<UUID> isVisitorsOrder = _ -> false;

    StoreTerminal(Town town, UUID storeId, Shop shop, Recipients recipients, Executor executor) {
        this(town, storeId, shop, town.storeClientOf(shop), recipients, executor);
    }

    public StoreTerminal(
            Town town, UUID storeId, Shop shop, ApiClient client, Recipients recipients, Executor executor) {
        this.town = town;
        this.shop = shop;
        this.storeId = storeId;
        this.client = client;
        this.clerk = new Clerk(shop, SeededRandom.of(town.district().seed(), "clerk/" + shop.key()));
        this.recipients = recipients;
        this.executor = executor;
    }

    /// Stops answering and packing offers for this store, except those of the orders with these ids.
    void leaveAllBut(Predicate<UUID> orders) {
        isInCharge = orders;
    }

    /// Stops answering and packing the orders with these ids.
    void leaveToVisitor(Predicate<UUID> orders) {
        isVisitorsOrder = orders;
    }

    /// Works until the demo city closes. A store that accepts automatically polls its accepted offers instead of its
    /// open ones.
    @Override
    public void run() {
        OfferStateJson polledState = shop.autoAccept() ? OfferStateJson.ACCEPTED : OfferStateJson.OPEN;
        String etag = null;
        while (town.waits().isActive()) {
            try {
                if (!caughtUp) {
                    // Offers that were accepted in an earlier run, or whose processing failed, still have to be packed.
                    caughtUp = true;
                    pollOffers(OfferStateJson.ACCEPTED, null);
                    etag = null;
                }
                etag = pollOffers(polledState, etag);
                town.waits().wait(PAUSE_BETWEEN_POLLS);
            } catch (ApiException failure) {
                if (town.waits().isActive()) {
                    LOG.log(Level.DEBUG, () -> shop.key() + " cannot see its offers", failure);
                    caughtUp = false;
                    town.waits().wait(RETRY_DELAY);
                }
            }
        }
    }

    /// Packs a counter order as soon as its stock is reserved.
    public void packCounterOrder(UUID orderId) {
        executor.execute(() -> {
            try {
                for (int poll = 0;
                        poll < POLLS_FOR_COUNTER_ORDER && town.waits().wait(POLL_INTERVAL);
                        poll++) {
                    var offer = accepted(orderId);
                    if (offer.isPresent()) {
                        pack(offer.get());
                        return;
                    }
                }
                LOG.log(Level.WARNING, () -> shop.key() + " never got the stock for counter order " + orderId);
            } catch (ApiException failure) {
                logFailure(orderId, failure);
                caughtUp = false;
            }
        });
    }

    private Optional<OfferJson> accepted(UUID orderId) {
        var answer = client.get("/v1/stores/%s/offers?orderId=%s".formatted(storeId, orderId), OfferPageJson.class);
        return answer.get().getItems().stream()
                .filter(offer -> offer.getState() == OfferStateJson.ACCEPTED)
                .findFirst();
    }

    /// @return the ETag of the list, for the next long poll
    private @Nullable String pollOffers(OfferStateJson state, @Nullable String etag) {
        var answer = client.getIfChanged(
                "/v1/stores/%s/offers?state=%s&limit=50%s"
                        .formatted(storeId, state.getValue(), etag == null ? "" : "&waitSeconds=" + WAIT_SECONDS),
                etag,
                OfferPageJson.class);
        if (!(answer instanceof Success<OfferPageJson>(var page, var version))) {
            return etag;
        }
        for (var offer : page.getItems()) {
            if (isInCharge.test(offer.getOrderId()) && offersInProgress.add(offer.getId())) {
                executor.execute(() -> work(offer));
            }
        }
        return version;
    }

    private void work(OfferJson offer) {
        if (isVisitorsOrder.test(offer.getOrderId())) {
            return;
        }
        try {
            if (offer.getState() == OfferStateJson.ACCEPTED) {
                pack(offer);
            } else if (town.waits().wait(shop.behaviour().reactionTime())) {
                answer(offer);
            }
        } catch (ApiException failure) {
            logFailure(offer.getOrderId(), failure);
            offersInProgress.remove(offer.getId());
            caughtUp = false;
        }
    }

    private void logFailure(UUID orderId, ApiException failure) {
        if (town.waits().isActive()) {
            LOG.log(Level.WARNING, () -> shop.key() + " got stuck with order " + orderId, failure);
        }
    }

    private void answer(OfferJson offer) {
        switch (clerk.decide(offer)) {
            case Decision.Accept(var changes) -> {
                var accepted = recountAfter(
                        offer,
                        !changes.isEmpty(),
                        () -> client.post(
                                "/v1/offers/" + offer.getId() + "/accept",
                                new AcceptanceJson().lines(changes),
                                OfferJson.class));
                if (accepted instanceof Success<OfferJson>(var taken, var _)) {
                    pack(taken);
                } else if (accepted.refusedWith("substitute_sold_out")) {
                    decline(offer, new Decision.Decline(DeclineReasonJson.ITEM_SOLD_OUT));
                } else {
                    LOG.log(Level.DEBUG, () -> shop.key() + " could not accept: " + accepted);
                }
            }
            case Decision.Decline decline -> decline(offer, decline);
            case Decision.Ignore() -> LOG.log(Level.DEBUG, () -> shop.key() + " does not look up");
        }
    }

    private void decline(OfferJson offer, Decision.Decline decline) {
        var declined = recountAfter(
                offer,
                decline.reason() == DeclineReasonJson.ITEM_SOLD_OUT,
                () -> client.post(
                        "/v1/offers/" + offer.getId() + "/decline",
                        new DeclineJson(decline.reason()),
                        OfferJson.class));
        if (!(declined instanceof Success)) {
            LOG.log(Level.DEBUG, () -> shop.key() + " could not decline: " + declined);
        }
    }

    /// Sends the answer to an offer, then recounts the items that it reported as missing. Such items go off sale,
    /// so without the recount the shelves would empty during a simulated day.
    private <T> T recountAfter(OfferJson offer, boolean reportsMissing, Supplier<T> answer) {
        if (!reportsMissing) {
            return answer.get();
        }
        synchronized (recounting) {
            Map<String, Integer> before = new HashMap<>();
            for (var line : offer.getLines()) {
                item(line.getSku()).ifPresent(item -> before.put(item.getSku(), item.getOnHand() - item.getShortage()));
            }
            T answered = answer.get();
            before.forEach((sku, counted) -> item(sku)
                    .map(ItemJson::getMissingSince)
                    .ifPresent(since -> client.post(
                            "/v1/stores/%s/items/%s/counts".formatted(storeId, sku),
                            "recount-%s-%s".formatted(offer.getId(), sku),
                            new StockCountJson(counted, since),
                            ItemJson.class)));
            return answered;
        }
    }

    private Optional<ItemJson> item(String sku) {
        var answer = client.get("/v1/stores/%s/items/%s".formatted(storeId, sku), ItemJson.class);
        return answer instanceof Success<ItemJson>(var item, var _) ? Optional.of(item) : Optional.empty();
    }

    private void pack(OfferJson offer) {
        if (DocumentedItem.isIn(offer)) {
            recipients.expect(offer.getOrderId());
        }
        if (!town.waits().wait(town.pace().of(shop.preparation()))) {
            return;
        }
        var ready = client.post("/v1/offers/" + offer.getId() + "/ready", Map.of(), OfferJson.class);
        if (ready instanceof Success && offer.getFulfilment() == FulfilmentJson.PICKUP) {
            recipients.collectAtStore(offer.getOrderId(), client);
        }
    }
}
