package io.yike.webhook.notifications;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.kit.attention.AttentionCounts;
import io.yike.kit.attention.AttentionCounts.AttentionCount;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.jdbc.Row;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.messages.Letterhead;
import io.yike.messages.Mail;
import io.yike.messages.SendResult;
import io.yike.webhook.notifications.ReachClient.Person;
import io.yike.webhook.notifications.domain.Channel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Emails each operator one summary of what needs attention: when something new waits, but not more often than the
/// settings allow, and once a day while anything does.
@Component
public class SendDigests {

    private static final Logger log = LoggerFactory.getLogger(SendDigests.class);

    private static final Duration REMIND_AFTER = Duration.ofDays(1);
    private static final int MAX_OPERATORS = 1000;

    private static final List<String> OTHER_SERVICES = List.of(
            "recycling-service",
            "dispatch-service",
            "order-service",
            "booking-service",
            "store-service",
            "identity-service",
            "city-service");

    private final Map<String, AttentionClient> services = new LinkedHashMap<>();
    private final FollowUploadedTexts uploadedTexts;
    private final AttentionCounts ownCounts;
    private final ReachClient reach;
    private final Preferences preferences;
    private final Senders senders;
    private final MessageTexts texts;
    private final NotificationMetrics metrics;
    private final NotificationSettings settings;
    private final JdbcClient jdbc;

    SendDigests(
            ServiceClients clients,
            AttentionCounts ownCounts,
            ReachClient reach,
            Preferences preferences,
            Senders senders,
            MessageTexts texts,
            NotificationMetrics metrics,
            NotificationSettings settings,
            JdbcClient jdbc,
            FollowUploadedTexts uploadedTexts) {
        OTHER_SERVICES.forEach(name -> services.put(name, clients.create(AttentionClient.class, name)));
        this.ownCounts = ownCounts;
        this.reach = reach;
        this.preferences = preferences;
        this.senders = senders;
        this.texts = texts;
        this.metrics = metrics;
        this.settings = settings;
        this.jdbc = jdbc;
        this.uploadedTexts = uploadedTexts;
    }

    interface AttentionClient {

        @GetExchange("/v1/services/{service}/attention")
        Counts list(@PathVariable("service") String service);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Counts(
            @JsonIgnoreProperties(ignoreUnknown = true) List<AttentionCount> items) {}

    private record LastDigest(Instant sentAt, Map<String, Instant> reported) {}

    /// Sends the digests that are due. The next run repeats what fails now. Runs take turns, because two at once
    /// would both send.
    public synchronized void sendDue(Instant now) {
        if (!senders.hasEmail()) {
            return;
        }
        ReachClient.Reach operators;
        try {
            operators = reach.listByRole("operator", null, MAX_OPERATORS);
            uploadedTexts.follow(operators);
        } catch (ServiceUnavailable | HttpClientErrorException failure) {
            log.info("Listing the operators failed, so no digest is sent now: {}", failure.toString());
            return;
        }
        List<Person> readers = operators.people().stream()
                .filter(person -> person.email() != null
                        && !preferences.disabledBy(idOf(person)).contains(Channel.EMAIL))
                .toList();
        Collection<AttentionCount> waiting = readers.isEmpty() ? List.of() : countAll();
        for (Person reader : readers) {
            LastDigest last = lastOf(reader);
            if (isDue(waiting, last, now)) {
                send(reader, waiting, Objects.requireNonNullElse(operators.letterhead(), Letterhead.NONE), last, now);
            }
        }
    }

    /// Adds up the services' counts. One that is unavailable is left out, because monitoring reports outages.
    private Collection<AttentionCount> countAll() {
        List<AttentionCount> all = new ArrayList<>();
        services.forEach((name, client) -> {
            try {
                all.addAll(client.list(name).items());
            } catch (ServiceUnavailable | HttpClientErrorException failure) {
                log.info("The digest lacks the counts of {}: {}", name, failure.toString());
            }
        });
        all.addAll(ownCounts.list());
        Map<String, AttentionCount> byKind = new LinkedHashMap<>();
        all.forEach(each -> byKind.merge(
                each.kind(),
                each,
                (one, other) -> new AttentionCount(
                        one.kind(), one.count() + other.count(), later(one.newestAt(), other.newestAt()))));
        return byKind.values();
    }

    private boolean isDue(Collection<AttentionCount> waiting, LastDigest last, Instant now) {
        boolean hasNews = waiting.stream()
                .anyMatch(each -> each.newestAt().isAfter(last.reported().getOrDefault(each.kind(), Instant.MIN)));
        Duration pause =
                hasNews || settings.digestEvery().compareTo(REMIND_AFTER) > 0 ? settings.digestEvery() : REMIND_AFTER;
        return !waiting.isEmpty() && !now.isBefore(last.sentAt().plus(pause));
    }

    private void send(
            Person reader, Collection<AttentionCount> waiting, Letterhead letterhead, LastDigest last, Instant now) {
        String language = reader.language();
        List<String> lines = new ArrayList<>(List.of(texts.line(language, "digest.intro", Map.of()), ""));
        for (AttentionCount each : waiting) {
            String key = texts.has("digest." + each.kind()) ? "digest." + each.kind() : "digest.other";
            lines.add("- " + texts.line(language, key, Map.of("count", Long.toString(each.count()))));
        }
        lines.addAll(List.of(
                "",
                senders.url("/city/"),
                "",
                texts.line(language, "footer", Map.of()),
                senders.settingsUrl("city"),
                ""));
        long total = waiting.stream().mapToLong(AttentionCount::count).sum();
        String subject = texts.line(language, "digest.subject", Map.of("count", Long.toString(total)));
        SendResult result = senders.send(
                new Mail(Objects.requireNonNull(reader.email()), subject, String.join("\n", lines), letterhead));
        metrics.attempts(Channel.EMAIL, AttemptOutcome.of(result)).increment();
        if (result instanceof SendResult.Failure failure) {
            log.warn("Sending the digest to user {} failed: {}", reader.userId(), failure.errorForLog());
        }
        if (!(result instanceof SendResult.Later)) {
            Map<String, Instant> reported = new HashMap<>(last.reported());
            waiting.forEach(each -> reported.merge(each.kind(), each.newestAt(), SendDigests::later));
            save(reader, new LastDigest(now, reported));
        }
    }

    private LastDigest lastOf(Person reader) {
        return jdbc.sql("select * from operator_digest where user_id = :user")
                .param("user", idOf(reader))
                .query(Row.to(row -> new LastDigest(
                        row.instant("sent_at"),
                        JsonMapper.shared()
                                .readValue(row.text("reported"), new TypeReference<Map<String, Instant>>() {}))))
                .optional()
                .orElse(new LastDigest(Instant.EPOCH, Map.of()));
    }

    private void save(Person reader, LastDigest digest) {
        jdbc.sql("""
                        insert into operator_digest (user_id, sent_at, reported) values (:user, :at, :reported::jsonb)
                        on conflict (user_id) do update set sent_at = excluded.sent_at, reported = excluded.reported
                        """)
                .param("user", idOf(reader))
                .param("at", Row.utc(digest.sentAt()))
                .param("reported", JsonMapper.shared().writeValueAsString(digest.reported()))
                .update();
    }

    private static String idOf(Person operator) {
        return Objects.requireNonNull(operator.userId());
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
