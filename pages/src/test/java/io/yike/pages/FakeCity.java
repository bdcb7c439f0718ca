package io.yike.pages;

import io.yike.facts.CityFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The gateway's `/city.json` and `/phone-numbers`. Until a test calls [#set], `/city.json` is absent.
final class FakeCity {

    static final Map<String, String> PORTO = Map.of(
            "name", "Porto",
            "country", "PT",
            "currency", "EUR",
            "zone", "Europe/Lisbon",
            "languages", "pt,en",
            "bounds", "41.13,-8.69,41.19,-8.55");

    static final Map<String, String> KYOTO =
            Map.of("name", "Kyoto", "country", "JP", "currency", "JPY", "zone", "Asia/Tokyo", "languages", "ja,en");

    static final Map<String, String> BERLIN =
            Map.of("name", "Berlin", "country", "DE", "currency", "EUR", "zone", "Europe/Berlin", "languages", "de,en");

    static final Map<String, String> BALTIMORE = Map.of(
            "name", "Baltimore", "country", "US", "currency", "USD", "zone", "America/New_York", "languages", "en");

    volatile Set<String> translations = Set.of("zh", "en", "pt");
    volatile @Nullable String helpPhone;
    volatile Map<String, List<String>> categoryWords = Map.of();
    volatile Map<String, Object> brand = Map.of();
    volatile Map<String, Object> operator = Map.of();

    private volatile Map<String, String> settings = Map.of();

    /// @param next the keys of [CityFacts#read]
    void set(Map<String, String> next) {
        settings = next;
    }

    CityFacts facts() {
        return CityFacts.read(key -> settings.getOrDefault(key, ""));
    }

    /// The copy of `/city.json` in each page.
    String json() {
        return settings.isEmpty() ? "{}" : reply("/city.json", Map.of()).text();
    }

    static boolean serves(String path) {
        return path.equals("/city.json")
                || path.equals("/languages.json")
                || path.equals("/phone-numbers")
                || path.startsWith("/brand-sample-");
    }

    Reply reply(String path, Map<String, Object> request) {
        if (path.startsWith("/brand-sample-")) {
            return Reply.text(200, "text/css", "/* The gateway's own tests cover the shades. */");
        }
        if (path.equals("/languages.json")) {
            return Reply.json(200, Map.of("folders", List.of(), "files", Map.of()));
        }
        CityFacts facts = facts();
        if (path.equals("/phone-numbers")) {
            return facts.phoneNumbers()
                    .toE164(String.valueOf(request.get("text")))
                    .map(number -> Reply.json(200, Map.of("e164", number)))
                    .orElseGet(() -> Reply.problem(422, "phone_invalid"));
        }
        if (settings.isEmpty()) {
            return Reply.empty(404);
        }
        Map<String, Object> body = new HashMap<>(Map.of(
                "name", facts.name(),
                "country", facts.country(),
                "currency", facts.currency().getCurrencyCode(),
                "currencyDigits", facts.currencyDigits(),
                "timeZone", facts.zone().getId(),
                "languages", facts.languages(),
                "datum", facts.datum(),
                "phoneExample", facts.phoneNumbers().example()));
        body.put(
                "untranslatedLanguages",
                facts.languages().stream()
                        .filter(code -> !translations.contains(code))
                        .toList());
        body.put("categoryWords", categoryWords);
        body.put("brand", brand);
        body.put("operator", operator);
        body.put("twelveHourClock", facts.usesTwelveHourClock());
        facts.centre().ifPresent(centre -> body.put("centre", centre));
        facts.bounds().ifPresent(bounds -> body.put("bounds", bounds));
        String phone = helpPhone;
        if (phone != null) {
            body.put("helpPhone", phone);
        }
        return Reply.json(200, body);
    }
}
