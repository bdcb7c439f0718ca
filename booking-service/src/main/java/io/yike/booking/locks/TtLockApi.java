package io.yike.booking.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.yike.booking.locks.LockCode.Response;
import io.yike.kit.time.Span;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.util.DigestUtils;
import org.springframework.web.client.RestClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// TTLock's cloud API, version 3. Every assumption about TTLock is in this class, and none was tried on a lock.
///
/// The source is TTLock's documentation (euopen.ttlock.com): access token, error codes, unlock, and adding,
/// listing and deleting passcodes. `keyboardPwd/change` is not needed, because a changed booking gets a new code.
///
/// TTLock has no idempotency key, so a passcode is looked up by its reference before each change.
final class TtLockApi implements LockApi {

    /// The value of `addType` and `deleteType` that changes the lock itself. The default, 1, changes only the
    /// record in TTLock's cloud.
    private static final String THROUGH_GATEWAY = "2";

    /// The number of passcodes per page. TTLock's older documentation allows at most 100, and the newer 200.
    private static final int PAGE_SIZE = 100;

    private static final int MAX_PAGES = 20;

    /// The format of a lock id. Leading zeros are refused: they would give a lock a second id that another
    /// facility could use.
    private static final Pattern LOCK_ID = Pattern.compile("[1-9][0-9]{0,9}");

    /// What an `errcode` means. TTLock sends errors with HTTP 200, and omits `errcode` from some successes.
    private enum Meaning {
        SUCCESS,
        TOKEN_INVALID,
        NO_PASSCODES,
        LOCK_FULL,
        REFUSED,
        LOCK_UNAVAILABLE,
        PROVIDER_FAILED;

        static Meaning of(int errcode) {
            return switch (errcode) {
                case 0 -> SUCCESS;
                case 10003, 10004 -> TOKEN_INVALID;
                case -1007 -> NO_PASSCODES;
                case -3009 -> LOCK_FULL;
                // -1003: no such lock. -2009, -3006: an invalid passcode. -4043: the function is
                // unsupported or switched off.
                case -1003, -2009, -3006, -4043 -> REFUSED;
                // 10000, 10001: wrong client credentials. 10007: a wrong account. 30006: the call
                // quota is used up. 80000: a wrong clock. 90000: an internal error.
                case 10000, 10001, 10007, 30006, 80000, 90000 -> PROVIDER_FAILED;
                // Other errors include an offline or busy gateway, missing admin rights, and a
                // passcode that the lock already has.
                default -> LOCK_UNAVAILABLE;
            };
        }
    }

    private record Reply(JsonNode body) {

        int errcode() {
            return body.path("errcode").asInt(0);
        }

        Meaning meaning() {
            return Meaning.of(errcode());
        }

        /// Describes the error for logs. It omits `errmsg`, which might contain a passcode.
        String describe() {
            return "TTLock error " + errcode();
        }
    }

    /// The context of the API calls that one operation on a lock needs.
    ///
    /// @param lastCallAt the latest time to start a call; a later one could outlast the lease and overlap with a
    ///     retry
    private record Step(String lockId, Instant lastCallAt) {}

    /// Aborts an operation on a lock, and carries the response to return.
    private static final class Rejected extends RuntimeException {

        private final transient Response answer;

        Rejected(Response answer) {
            super(null, null, false, false);
            this.answer = answer;
        }
    }

    private final LockSettings.TtLock account;
    private final RestClient client;
    private final Duration callsStartWithin;
    private final Clock clock;
    private @Nullable String token;

    TtLockApi(LockSettings.TtLock account, Duration lease, Clock clock) {
        this.account = account;
        // The service's instrumented builder is not used, because traces would record URLs that contain the
        // access token.
        this.client = RestClient.builder()
                .requestFactory(LockApi.requestFactory(account.timeLimit()))
                .build();
        this.callsStartWithin = lease.minus(account.timeLimit()).minusSeconds(1);
        this.clock = clock;
    }

    /// Adds the passcode unless the lock already has it. TTLock has no idempotency key, so the reference is used
    /// as the passcode's name and is looked up first.
    ///
    /// Only TTLock's random passcodes need whole hours. Custom ones are assumed to keep whole minutes, so the
    /// period is rounded outwards.
    @Override
    public Response set(String lockId, String reference, String code, Span valid) {
        return runStep(lockId, step -> {
            if (find(step, reference).isEmpty()) {
                Instant start = valid.start().truncatedTo(ChronoUnit.MINUTES);
                Instant end = valid.end()
                        .minusNanos(1)
                        .truncatedTo(ChronoUnit.MINUTES)
                        .plusSeconds(60);
                var form = Map.of(
                        "keyboardPwd", code,
                        "keyboardPwdName", reference,
                        "startDate", Long.toString(start.toEpochMilli()),
                        "endDate", Long.toString(end.toEpochMilli()),
                        "addType", THROUGH_GATEWAY);
                require(call(HttpMethod.POST, "/v3/keyboardPwd/add", step, form), "keyboardPwdId");
            }
        });
    }

    @Override
    public Response revoke(String lockId, String reference) {
        return runStep(lockId, step -> {
            for (String passcodeId : find(step, reference)) {
                var form = Map.of("keyboardPwdId", passcodeId, "deleteType", THROUGH_GATEWAY);
                Reply reply = call(HttpMethod.POST, "/v3/keyboardPwd/delete", step, form);
                if (reply.meaning() == Meaning.REFUSED) {
                    // The passcode is still listed, so it still opens the door.
                    throw new Rejected(new Response.Unknown(reply.describe()));
                }
                if (reply.meaning() != Meaning.NO_PASSCODES) {
                    require(reply, "errcode");
                }
            }
        });
    }

    @Override
    public Response open(String lockId, String reference) {
        return runStep(lockId, step -> require(call(HttpMethod.POST, "/v3/lock/unlock", step, Map.of()), "errcode"));
    }

    /// Returns false, because Yike does not read TTLock's unlock records.
    @Override
    public boolean reportsOpenings() {
        return false;
    }

    private Response runStep(String lockId, Consumer<Step> calls) {
        if (!LOCK_ID.matcher(lockId).matches()) {
            return new Response.PermanentFailure("a TTLock lock id is a number without leading zeros");
        }
        try {
            calls.accept(new Step(lockId, clock.instant().plus(callsStartWithin)));
            return new Response.Done();
        } catch (Rejected rejected) {
            return rejected.answer;
        }
    }

    /// Returns the ids of the passcodes with exactly this name. `searchStr` is fuzzy, and only shortens the list.
    private List<String> find(Step step, String name) {
        List<String> passcodeIds = new ArrayList<>();
        for (int page = 1; page <= MAX_PAGES; page++) {
            var query = Map.of(
                    "searchStr",
                    name,
                    "pageNo",
                    Integer.toString(page),
                    "pageSize",
                    Integer.toString(PAGE_SIZE),
                    "orderBy",
                    "1");
            Reply reply = call(HttpMethod.GET, "/v3/lock/listKeyboardPwd", step, query);
            if (reply.meaning() == Meaning.NO_PASSCODES) {
                return passcodeIds;
            }
            JsonNode passcodes = require(reply, "list");
            for (JsonNode passcode : passcodes) {
                if (passcode.path("keyboardPwdName").asString("").equals(name)) {
                    passcodeIds.add(passcode.path("keyboardPwdId").asString(""));
                }
            }
            // TTLock's older API has no `pages` field; a page that is not full is then the last one.
            if (page >= reply.body().path("pages").asInt(passcodes.size() < PAGE_SIZE ? page : page + 1)) {
                return passcodeIds;
            }
        }
        throw new Rejected(new Response.Unknown("the lock lists too many passcodes"));
    }

    /// Returns a field of a successful reply. Throws if the reply is an error or lacks the field.
    private static JsonNode require(Reply reply, String field) {
        return switch (reply.meaning()) {
            case SUCCESS -> {
                if (!reply.body().hasNonNull(field)) {
                    throw new Failure("TTLock's response lacks " + field);
                }
                yield reply.body().path(field);
            }
            case LOCK_FULL -> throw new Rejected(new Response.Full());
            case REFUSED -> throw new Rejected(new Response.PermanentFailure(reply.describe()));
            case LOCK_UNAVAILABLE, NO_PASSCODES -> throw new Rejected(new Response.Unknown(reply.describe()));
            case TOKEN_INVALID, PROVIDER_FAILED -> throw new Failure(reply.describe());
        };
    }

    /// Calls the API with the access token. If the token has expired or was revoked, logs in again and retries
    /// once.
    private Reply call(HttpMethod method, String path, Step step, Map<String, String> parameters) {
        Map<String, String> all = new HashMap<>(parameters);
        all.put("clientId", account.clientId());
        all.put("lockId", step.lockId());
        String usedToken = tokenOtherThan(null, step);
        all.put("accessToken", usedToken);
        all.put("date", Long.toString(clock.millis()));
        Reply reply = send(method, path, step, all);
        if (reply.meaning() != Meaning.TOKEN_INVALID) {
            return reply;
        }
        all.put("accessToken", tokenOtherThan(usedToken, step));
        return send(method, path, step, all);
    }

    /// Returns the cached access token, or logs in if there is none or it was rejected. A token lasts 90 days, and
    /// TTLock allows a new login instead of a refresh, so no refresh token is stored.
    private synchronized String tokenOtherThan(@Nullable String rejected, Step step) {
        if (token == null || token.equals(rejected)) {
            // The newer documentation spells the client's fields in camel case, and the older with underscores.
            var form = Map.of(
                    "clientId", account.clientId(),
                    "clientSecret", account.clientSecret(),
                    "client_id", account.clientId(),
                    "client_secret", account.clientSecret(),
                    "username", account.username(),
                    "password", DigestUtils.md5DigestAsHex(account.password().getBytes(UTF_8)));
            Reply reply = send(HttpMethod.POST, "/oauth2/token", step, form);
            String issued = reply.body().path("access_token").asString("");
            if (issued.isEmpty()) {
                throw new Failure("The login failed with " + reply.describe());
            }
            token = issued;
        }
        return token;
    }

    private Reply send(HttpMethod method, String path, Step step, Map<String, String> parameters) {
        if (clock.instant().isAfter(step.lastCallAt())) {
            throw new Rejected(new Response.Unknown("TTLock is too slow for the step to end within its lease"));
        }
        String encoded = parameters.entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        String url = account.url().toString().replaceFirst("/+$", "") + path;
        RestClient.RequestHeadersSpec<?> request = method.equals(HttpMethod.GET)
                ? client.get().uri(URI.create(url + "?" + encoded))
                : client.post()
                        .uri(URI.create(url))
                        .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                        .body(encoded.getBytes(UTF_8));
        return request.exchange((_, response) -> {
            if (!response.getStatusCode().is2xxSuccessful()) {
                throw new Failure("HTTP " + response.getStatusCode().value());
            }
            return parse(response.getBody().readAllBytes());
        });
    }

    private static Reply parse(byte[] body) {
        try {
            return new Reply(JsonMapper.shared().readTree(body));
        } catch (JacksonException _) {
            throw new Failure("TTLock's response is not JSON");
        }
    }
}
