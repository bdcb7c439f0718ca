package io.yike.webhook.notifications;

import io.yike.facts.CityFacts;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.webhook.notifications.ReachClient.Person;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.publishing.domain.Party;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;
import tools.jackson.databind.JsonNode;

/// Reads the stores and facilities that need alerts from the services that own them.
@Component
class AlertedParties {

    private static final int PAGE_SIZE = 200;

    record ListedParty(
            Party party, BilingualName names, @Nullable String phone) implements Named {}

    interface DirectoryApi {

        @GetExchange("/v1/stores/{id}")
        JsonNode getStore(@PathVariable("id") String id);

        @GetExchange("/v1/stores")
        JsonNode listStores(
                @RequestParam(name = "cursor", required = false) @Nullable String cursor,
                @RequestParam("limit") int limit);

        @GetExchange("/v1/facilities")
        JsonNode listFacilities(
                @RequestParam(name = "cursor", required = false) @Nullable String cursor,
                @RequestParam("limit") int limit);
    }

    private final DirectoryApi stores;
    private final DirectoryApi facilities;
    private final Senders senders;
    private final NotificationSettings settings;
    private final CityFacts city;

    AlertedParties(Senders senders, NotificationSettings settings, CityFacts city, ServiceClients clients) {
        this.senders = senders;
        this.settings = settings;
        this.city = city;
        this.stores = clients.create(DirectoryApi.class, "store-service");
        this.facilities = clients.create(DirectoryApi.class, "booking-service");
    }

    /// Whether the city sends an SMS to a store that has not answered.
    boolean hasStoreSms() {
        return settings.smsPerStoreAndDay() > 0 && findSmsLanguage().isPresent();
    }

    /// Returns the store's own phone, if an SMS can reach it.
    Optional<Person> findMobileOf(Party store) {
        try {
            String phone = stores.getStore(store.id()).path("phone").asString("");
            return findSmsLanguage()
                    .filter(_ -> city.phoneNumbers().mayBeMobile(phone))
                    .map(language -> Person.ofPhone(phone, language))
                    .filter(person -> senders.reaches(Channel.SMS, Moment.STORE_OFFER_REMINDED, person));
        } catch (HttpClientErrorException.NotFound unknownStore) {
            return Optional.empty();
        }
    }

    /// Lists the staffed stores, or the facilities, that are in business.
    List<ListedParty> list(App app) {
        List<ListedParty> listed = new ArrayList<>();
        String cursor = null;
        do {
            JsonNode page = app == App.STORE
                    ? stores.listStores(cursor, PAGE_SIZE)
                    : facilities.listFacilities(cursor, PAGE_SIZE);
            page.path("items")
                    .valueStream()
                    .filter(AlertedParties::needsAlerts)
                    .map(item -> new ListedParty(
                            new Party(
                                    app.partyKind(),
                                    item.path(app == App.STORE ? "id" : "facilityId")
                                            .asString()),
                            new BilingualName(item.path("name").asString(), textOrNull(item, "secondName")),
                            textOrNull(item, "phone")))
                    .forEach(listed::add);
            cursor = textOrNull(page, "nextCursor");
        } while (cursor != null);
        return listed;
    }

    private Optional<String> findSmsLanguage() {
        return senders.findLanguage(Channel.SMS, Moment.STORE_OFFER_REMINDED);
    }

    private static boolean needsAlerts(JsonNode item) {
        return item.path("confirmed").asBoolean(true)
                && item.path("standing").asString("active").equals("active")
                && !item.path("unattended").asBoolean(false)
                && !item.path("retired").asBoolean(false);
    }

    private static @Nullable String textOrNull(JsonNode object, String field) {
        return object.hasNonNull(field) ? object.path(field).asString() : null;
    }
}
