package io.yike.webhook.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.build.GeneratedPage;
import io.yike.facts.CityFacts;
import io.yike.facts.LanguageFiles;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.notifications.domain.Moment;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Generates the manual's tables of notifications. The titles, lifetimes and channels are those that the service
/// uses, and the other words are in `notification-reference.properties`.
class NotificationReferenceTest {

    private static final MessageTexts TEXTS = new MessageTexts(CityFacts.read(_ -> ""), LanguageFiles.NONE);

    // Each time in the events differs from all others, so that a notification's end shows which of them it follows.
    private static final Duration EXPIRY = Duration.ofMinutes(1);
    private static final Duration CHOICE_END = Duration.ofMinutes(2);
    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration END = Duration.ofMinutes(4);
    private static final Duration WINDOW_END = Duration.ofMinutes(5);
    private static final Duration PAST_START = Duration.ofMinutes(-1);

    private static final Map<Duration, String> DEADLINES = Map.of(
            EXPIRY, "expiry",
            CHOICE_END, "choice-end",
            START, "start",
            PAST_START, "start",
            END, "end",
            WINDOW_END, "window-end");

    @ParameterizedTest
    @CsvSource({"en, ../docs/operate/notifications.md", "zh, ../docs/zh/operate/notifications.md"})
    void thePageIsUpToDate(String language, Path page) throws IOException {
        var words = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of("src/test/resources/notification-reference.properties"))) {
            words.load(file);
        }

        new GeneratedPage(page, NotificationReferenceTest.class).assertUpToDate(new Tables(language, words).markdown());
    }

    private record Tables(String language, Properties words) {

        String markdown() throws IOException {
            var text = new StringBuilder();
            for (App app : App.values()) {
                text.append("\n### " + word("app." + app) + "\n\n" + word("header") + "\n|---|---|---|---|---|\n");
                for (Moment moment : Moment.values()) {
                    if (moment.app() == app) {
                        text.append(row(moment));
                    }
                }
            }
            return text.toString();
        }

        private String row(Moment moment) throws IOException {
            String name = "`" + moment.key().replaceAll("[._]", "-") + "`";
            String title = TEXTS.line(language, moment.key() + ".title", Map.of());
            return "| " + String.join(" | ", name, title, when(moment), lifetime(moment), channels(moment)) + " |\n";
        }

        private String when(Moment moment) {
            String when = word(moment.name());
            return moment.minInterval().isZero()
                    ? when
                    : LanguageFiles.fill(
                            word("min-interval"),
                            Map.of(
                                    "when",
                                    when,
                                    "minutes",
                                    Long.toString(moment.minInterval().toMinutes())));
        }

        /// An order's lifetime depends on whether its window has begun, so this tries both cases.
        private String lifetime(Moment moment) throws IOException {
            return Stream.of(measureLifetime(moment, START), measureLifetime(moment, PAST_START))
                    .map(lifetime -> word("lifetime." + DEADLINES.getOrDefault(lifetime, lifetime.toString())))
                    .distinct()
                    .collect(Collectors.joining(word("or")));
        }

        private String channels(Moment moment) {
            return Stream.concat(Stream.of(Channel.PUSH), Channel.FALLBACK_ORDER.stream())
                    .filter(moment::uses)
                    .map(channel -> word("channel." + channel))
                    .collect(Collectors.joining(word("and")));
        }

        private String word(String key) {
            String word = words.getProperty(key + "." + language);
            assertThat(word)
                    .as("%s.%s in notification-reference.properties", key, language)
                    .isNotBlank();
            return Objects.requireNonNull(word);
        }
    }

    private static Duration measureLifetime(Moment moment, Duration windowStart) throws IOException {
        Map<String, Object> times = Map.of(
                "expiresAt", after(EXPIRY),
                "until", after(CHOICE_END),
                "start", after(START),
                "end", after(END),
                "window", Map.of("start", after(windowStart), "end", after(WINDOW_END)));
        return Duration.between(
                ExampleNotifications.NOW,
                ExampleNotifications.read(moment, times).orElseThrow().endsAt());
    }

    private static String after(Duration time) {
        return ExampleNotifications.NOW.plus(time).toString();
    }
}
