package io.yike.webhook.notifications;

import io.yike.facts.CityFacts;
import io.yike.facts.LanguageFiles;
import io.yike.kit.setup.BuiltInTexts;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.notifications.domain.Notification;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Writes a notification in a person's language and the city's time zone. The texts are in
/// `notifications/LANGUAGE.properties` and in the operator's language files. Any other language gets English, as on
/// the pages.
@Component
public class MessageTexts implements BuiltInTexts {

    static final List<String> LANGUAGES = List.of("en", "zh", "pt");

    /// The prefix of these texts' keys in a language file.
    private static final String PREFIX = "notification.";

    /// The key of the date pattern, which is no text and cannot be replaced.
    private static final String TIME = "time";

    /// The time format that WeChat and Alibaba Cloud accept in a template's time field.
    private static final DateTimeFormatter TEMPLATE_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    /// A notification in one language.
    ///
    /// @param footer the last line of an email, which precedes the link to the settings
    /// @param values what a provider's template may use
    record Text(String language, String title, String body, String footer, Map<String, String> values) {}

    private final Map<String, Properties> texts =
            LANGUAGES.stream().collect(Collectors.toMap(language -> language, MessageTexts::load));
    private final CityFacts city;
    private final LanguageFiles onServer;
    private volatile LanguageFiles files;

    MessageTexts(CityFacts city, LanguageFiles files) {
        this.city = city;
        this.onServer = files;
        this.files = files;
    }

    /// Replaces the uploaded texts, which are given by language and key.
    void use(Map<String, Map<String, String>> uploaded) {
        files = onServer.with(uploaded);
    }

    @Override
    public Map<String, String> builtInTexts(String language) {
        Map<String, String> listed = new TreeMap<>();
        for (String key : Objects.requireNonNull(texts.get("en")).stringPropertyNames()) {
            if (!key.equals(TIME)) {
                listed.put(PREFIX + key, builtIn(language, key));
            }
        }
        return listed;
    }

    /// Returns the names of the values that a provider's template for this notification type may use.
    static Set<String> valueNames(Moment moment) {
        return moment == Moment.ORDER_REFUNDED
                        || moment == Moment.REFUND_DUE
                        || moment == Moment.BOOKING_CHARGED
                        || moment == Moment.RECYCLING_PICKUP_CORRECTED
                        || moment == Moment.BOOKING_REFUNDED
                ? Set.of("title", "time", "place", "amount")
                : Set.of("title", "time", "place");
    }

    /// Returns the sender name that recipients see: the city's name, or a default.
    String senderName() {
        return city.name().isEmpty() ? find(supportedOrEnglish(city.languages().getFirst()), "sender") : city.name();
    }

    Text write(Notification notification, String requestedLanguage) {
        String language = supportedOrEnglish(requestedLanguage);
        Locale locale = Locale.of(language, city.country());
        ZonedDateTime time = notification.time().atZone(city.zone());
        String key = notification.key();
        String title = find(language, key + ".title");

        Map<String, String> values = new HashMap<>();
        values.put("title", title);
        values.put("time", TEMPLATE_TIME.format(time));
        values.put(
                "place",
                Objects.requireNonNullElseGet(
                        notification.placeIn(language, city.languages().getFirst()), this::senderName));
        if (notification.amount() != null) {
            values.put("amount", money(notification.amount(), locale));
        }
        Map<String, String> bodyValues = new HashMap<>(values);
        bodyValues.put("time", time(notification.time(), language));
        DateTimeFormatter clock = DateTimeFormatter.ofPattern(clockPattern(language), locale);
        bodyValues.put("clock", clock.format(time));
        bodyValues.put("until", clock.format(notification.endsAt().atZone(city.zone())));
        String body = LanguageFiles.fill(find(language, key + ".body"), bodyValues);
        return new Text(language, title, body, find(language, "footer"), Map.copyOf(values));
    }

    public String firstLanguage() {
        return city.languages().getFirst();
    }

    boolean has(String key) {
        return Objects.requireNonNull(texts.get("en")).containsKey(key);
    }

    /// Returns what a provider's template may use of a message that has no notification type.
    Map<String, String> templateValues(String title, Instant time) {
        return Map.of("title", title, "time", TEMPLATE_TIME.format(time.atZone(city.zone())), "place", senderName());
    }

    /// Returns one text with its values filled in.
    public String line(String language, String key, Map<String, String> values) {
        return LanguageFiles.fill(find(supportedOrEnglish(language), key), values);
    }

    /// Returns a date and time as a sentence names it.
    public String time(Instant time, String requestedLanguage) {
        String language = supportedOrEnglish(requestedLanguage);
        String pattern = builtIn(language, TIME).replace("HH:mm", clockPattern(language));
        if (city.country().equals("US") && language.equals("en")) {
            pattern = pattern.replace("d MMM", "MMM d");
        }
        return DateTimeFormatter.ofPattern(pattern, localeOf(language)).format(time.atZone(city.zone()));
    }

    /// Returns the locale for a person's numbers and amounts.
    public Locale localeOf(String language) {
        return Locale.of(supportedOrEnglish(language), city.country());
    }

    private String clockPattern(String language) {
        return city.usesTwelveHourClock() && language.equals("en") ? "h:mm a" : "HH:mm";
    }

    private String supportedOrEnglish(String language) {
        return files.exists(language) ? language : "en";
    }

    private String find(String language, String key) {
        return files.text(language, PREFIX + key, builtIn(language, key));
    }

    private String builtIn(String language, String key) {
        Properties ofLanguage = texts.get(LANGUAGES.contains(language) ? language : "en");
        return Objects.requireNonNull(Objects.requireNonNull(ofLanguage).getProperty(key), key);
    }

    public static String money(Notification.Amount amount, Locale locale) {
        Currency currency = Currency.getInstance(amount.currency());
        int digits = Math.max(0, currency.getDefaultFractionDigits());
        NumberFormat format = NumberFormat.getCurrencyInstance(locale);
        format.setCurrency(currency);
        format.setMinimumFractionDigits(digits);
        format.setMaximumFractionDigits(digits);
        return format.format(BigDecimal.valueOf(amount.minorUnits(), digits));
    }

    private static Properties load(String language) {
        String file = "/notifications/" + language + ".properties";
        try (Reader reader = new InputStreamReader(
                Objects.requireNonNull(MessageTexts.class.getResourceAsStream(file), file), StandardCharsets.UTF_8)) {
            Properties loaded = new Properties();
            loaded.load(reader);
            return loaded;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
