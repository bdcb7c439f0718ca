package io.yike.identity.contact;

import io.yike.identity.IdentityProperties;
import io.yike.identity.secret.SecretSeed;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.messages.MessageSettings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Stores and checks verification codes, which prove that a person owns a phone number or email address.
///
/// Six digits are easy to guess, so attempts per code and codes per contact are limited. With the default limits, an
/// attacker who keeps requesting codes for a victim gets fifty guesses a day among a million codes.
@Component
public class Codes {

    private static final int MAX_ATTEMPTS = 5;
    private static final Duration ONE_DAY = Duration.ofDays(1);

    /// Serialises concurrent requests for one contact or from one requester, so that the rate limits count each.
    private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtextextended(:key, 0))";

    private static final String TO_CONTACT = "address = :value";
    private static final String FROM_REQUESTER = "asked_from = :value";
    private static final String SMS_FROM_REQUESTER =
            "asked_from = :value AND address LIKE '+%' AND address NOT LIKE '%@%'";

    /// Selects the unused codes of a contact. Used codes do not count towards the short-term limits, so a sign-up
    /// can be followed at once by a mandate or a login.
    private static final String UNUSED_TO_CONTACT = "address = :value AND used_at IS NULL";

    /// A platform or agent can request any number of mandates that residents agree to.
    private static final String UNUSED_FROM_REQUESTER = "asked_from = :value AND used_at IS NULL";

    private final JdbcClient jdbc;
    private final SecretSeed seed;
    private final IdentityProperties.Codes limits;
    private final int perPhoneAndMinute;
    private final int perPhoneAndHour;
    private final int smsPerClientAndDay;
    private final Ids ids;
    private final Clock clock;

    Codes(
            JdbcClient jdbc,
            SecretSeed seed,
            IdentityProperties properties,
            MessageSettings messages,
            Ids ids,
            Clock clock) {
        this.jdbc = jdbc;
        this.seed = seed;
        this.limits = properties.codes();
        // The per-minute and per-hour limits apply by default only to Alibaba Cloud SMS. Existing HTTP sender
        // setups expect only the daily limit.
        boolean isAliyun = SmsCodeSender.isConfigured(messages);
        int noFurtherLimit = limits.perContactAndDay();
        this.perPhoneAndMinute = Objects.requireNonNullElse(limits.perPhoneAndMinute(), isAliyun ? 1 : noFurtherLimit);
        this.perPhoneAndHour = Objects.requireNonNullElse(limits.perPhoneAndHour(), isAliyun ? 5 : noFurtherLimit);
        this.smsPerClientAndDay = Objects.requireNonNullElse(
                limits.smsPerClientAndDay(), Math.clamp(5L * limits.perAddressAndHour(), 1, Integer.MAX_VALUE));
        this.ids = ids;
        this.clock = clock;
    }

    /// The caller that requests a code, for the rate limits.
    ///
    /// @param name the IP address of an anonymous caller, or the platform or agent that requests a mandate
    public record Requester(String name, boolean isAnonymous) {}

    /// The result of requesting a code.
    public sealed interface IssueResult {}

    /// The code is stored and will be sent.
    public record Sent(UUID id, Instant expiresAt) implements IssueResult {}

    /// A rate limit is reached, and no code is sent.
    public record Limited(Duration retryAfter) implements IssueResult {}

    /// The content and recipient of a message with a verification code.
    record Message(UUID id, Purpose purpose, Contact to, String code, String language, Instant expiresAt) {}

    /// The result of checking a code that a user entered.
    public sealed interface CheckResult {

        /// The code is correct. It may have been used already: see [Codes#use].
        record Correct(Contact contact) implements CheckResult {}

        record Wrong() implements CheckResult {}

        /// The code has expired, has had too many attempts, or does not exist.
        record Ended() implements CheckResult {}
    }

    /// Stores a code for sending, unless a rate limit is reached.
    ///
    /// @param shouldSend false if the contact has no account: the result looks the same, but no message is sent
    @Transactional
    public IssueResult issue(
            Purpose purpose, Contact contact, String language, boolean shouldSend, Requester requester) {
        Instant now = clock.instant();
        String requesterHash = seed.fingerprint((requester.isAnonymous() ? "address|" : "client|") + requester.name());
        lock(contact.address());
        var waits = new ArrayList<Duration>();
        waits.add(timeUntilAllowed(TO_CONTACT, contact.address(), limits.perContactAndDay(), ONE_DAY, now));
        if (contact.isPhone()) {
            waits.add(timeUntilAllowed(
                    UNUSED_TO_CONTACT, contact.address(), perPhoneAndMinute, Duration.ofMinutes(1), now));
            waits.add(
                    timeUntilAllowed(UNUSED_TO_CONTACT, contact.address(), perPhoneAndHour, Duration.ofHours(1), now));
        }
        lock(requesterHash);
        if (contact.isPhone()) {
            waits.add(timeUntilAllowed(SMS_FROM_REQUESTER, requesterHash, smsPerClientAndDay, ONE_DAY, now));
        }
        String counted = requester.isAnonymous() ? FROM_REQUESTER : UNUSED_FROM_REQUESTER;
        waits.add(timeUntilAllowed(counted, requesterHash, limits.perAddressAndHour(), Duration.ofHours(1), now));
        Duration longestWait = Collections.max(waits);
        if (longestWait.isPositive()) {
            return new Limited(
                    Duration.ofSeconds(longestWait.plusNanos(999_999_999).toSeconds()));
        }
        Sent sent = new Sent(ids.next(), now.plus(limits.life()));
        jdbc.sql("""
                INSERT INTO sent_code (id, purpose, address, language, asked_from, created_at, expires_at, due_at)
                VALUES (:id, :purpose, :address, :language, :from, :now, :expiresAt, :dueAt)
                """)
                .param("id", sent.id())
                .param("purpose", purpose.code())
                .param("address", contact.address())
                .param("language", language)
                .param("from", requesterHash)
                .param("now", Row.utc(now))
                .param("expiresAt", Row.utc(sent.expiresAt()))
                .param("dueAt", shouldSend ? Row.utc(now) : null)
                .update();
        return sent;
    }

    /// Checks a code that a user entered. Each check counts as an attempt, whatever its result, so do not call this in
    /// a transaction that may be rolled back.
    public CheckResult check(UUID id, Purpose purpose, String code) {
        Optional<CheckResult.Correct> openCode = jdbc.sql("""
                UPDATE sent_code SET tries = tries + 1
                WHERE id = :id AND purpose = :purpose AND tries < :tries AND expires_at > :now
                RETURNING address
                """)
                .param("id", id)
                .param("purpose", purpose.code())
                .param("tries", MAX_ATTEMPTS)
                .param("now", Row.utc(clock.instant()))
                .query(Row.to(row -> new CheckResult.Correct(new Contact(row.text("address")))))
                .optional();
        if (openCode.isEmpty()) {
            return new CheckResult.Ended();
        }
        boolean isCorrect = MessageDigest.isEqual(
                seed.code(id).getBytes(StandardCharsets.US_ASCII), code.getBytes(StandardCharsets.US_ASCII));
        return isCorrect ? openCode.get() : new CheckResult.Wrong();
    }

    /// Marks the code as used, in the transaction of the action that it authorises.
    ///
    /// @return false if the code was already used
    public boolean use(UUID id) {
        return jdbc.sql("UPDATE sent_code SET used_at = :now WHERE id = :id AND used_at IS NULL")
                        .param("now", Row.utc(clock.instant()))
                        .param("id", id)
                        .update()
                == 1;
    }

    /// Invalidates every sent or queued verification code of the contact. The codes still count towards its daily
    /// limit.
    public void revokeAll(Contact contact) {
        jdbc.sql("""
                UPDATE sent_code SET tries = :tries, used_at = coalesce(used_at, :now), due_at = NULL
                WHERE address = :address
                """)
                .param("tries", MAX_ATTEMPTS)
                .param("now", Row.utc(clock.instant()))
                .param("address", contact.address())
                .update();
    }

    /// Leases the messages that are due. No other process gets them until the lease expires.
    List<Message> lease(int limit, Duration lease) {
        Instant now = clock.instant();
        return jdbc.sql("""
                UPDATE sent_code SET due_at = :until WHERE id IN (
                    SELECT id FROM sent_code WHERE due_at <= :now AND expires_at > :now
                    ORDER BY due_at LIMIT :limit FOR UPDATE SKIP LOCKED)
                RETURNING id, purpose, address, language, expires_at
                """)
                .param("until", Row.utc(now.plus(lease)))
                .param("now", Row.utc(now))
                .param("limit", limit)
                .query(Row.to(row -> new Message(
                        row.uuid("id"),
                        Purpose.get(row.text("purpose")),
                        new Contact(row.text("address")),
                        seed.code(row.uuid("id")),
                        row.text("language"),
                        row.instant("expires_at"))))
                .list();
    }

    /// Ends the attempts to send a code. Returns false if they had already ended.
    boolean endSending(UUID id) {
        return jdbc.sql("UPDATE sent_code SET due_at = NULL WHERE id = :id AND due_at IS NOT NULL")
                        .param("id", id)
                        .update()
                == 1;
    }

    /// Schedules another attempt, unless the code was used or revoked.
    void retryIn(UUID id, Duration delay) {
        jdbc.sql("UPDATE sent_code SET due_at = :due WHERE id = :id AND used_at IS NULL")
                .param("due", Row.utc(clock.instant().plus(delay)))
                .param("id", id)
                .update();
    }

    /// Deletes codes that no longer count towards any rate limit.
    public int purge() {
        return jdbc.sql("DELETE FROM sent_code WHERE created_at < :before")
                .param("before", Row.utc(clock.instant().minus(ONE_DAY)))
                .update();
    }

    private void lock(String key) {
        jdbc.sql(LOCK).param("key", "code\n" + key).query((_, _) -> true).single();
    }

    /// How long until fewer than `limit` codes are within the window; zero if that is so now.
    private Duration timeUntilAllowed(String condition, String value, int limit, Duration window, Instant now) {
        String sql = "SELECT created_at FROM sent_code WHERE " + condition + " AND created_at > :after";
        return jdbc.sql(sql + " ORDER BY created_at DESC OFFSET :newer LIMIT 1")
                .param("value", value)
                .param("after", Row.utc(now.minus(window)))
                .param("newer", limit - 1)
                .query(Row.to(
                        row -> Duration.between(now, row.instant("created_at").plus(window))))
                .optional()
                .orElse(Duration.ZERO);
    }
}
