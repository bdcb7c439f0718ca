package io.yike.messages;

import io.yike.messages.PrinterCallFailed.Stage;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.util.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls version 2 of Yilianyun's API for cloud printers. That version documents no error codes, so this class
/// distinguishes only zero from the rest.
public final class YilianyunClient implements AutoCloseable {

    /// The list of jobs repeats the text of each ticket.
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private static final int PAGE_SIZE = 100;
    private static final int MAX_PAGES = 3;
    private static final int MAX_ERROR_LENGTH = 200;

    /// Keeps the access token, of which Yilianyun issues only 20 a day.
    public interface TokenStore {

        /// Returns a token other than the refused one. Empty if there is none, and none may be requested yet.
        ///
        /// @param refused the token of a request that has just failed; empty before the first attempt
        Optional<String> findOtherThan(String refused, TokenRequest request) throws PrinterCallFailed;
    }

    /// Requests a new access token.
    public interface TokenRequest {
        String send() throws PrinterCallFailed;
    }

    /// A ticket that the provider has accepted.
    public record QueuedJob(String id, JobStatus status) {}

    /// The progress of a ticket at the provider.
    public enum JobStatus {
        WAITING,
        PRINTED,
        CANCELLED
    }

    /// What a printer last reported to the provider.
    public enum PrinterStatus {
        OFFLINE,
        ONLINE,
        OUT_OF_PAPER
    }

    private final URI endpoint;
    private final String clientId;
    private final String secret;
    private final TokenStore tokens;
    private final JsonCalls calls;
    private final Clock clock;

    public YilianyunClient(YilianyunSettings settings, TokenStore tokens, Clock clock) {
        this.endpoint = SettingValues.origin("YIKE_YILIANYUN_URL", settings.url(), "https://open-api.10ss.net/v2");
        this.clientId = settings.clientId().strip();
        this.secret = SettingValues.required("YIKE_YILIANYUN_SECRET", settings.secret());
        this.tokens = tokens;
        this.calls = new JsonCalls(settings.timeout(), MAX_RESPONSE_BYTES);
        this.clock = clock;
    }

    public void addPrinter(String machineCode, String key) throws PrinterCallFailed {
        call("printer/addprinter", machineCode, Map.of("msign", key));
    }

    public void deletePrinter(String machineCode) throws PrinterCallFailed {
        call("printer/deleteprinter", machineCode, Map.of());
    }

    /// Stores the words that a ticket plays with `<VN>slot</VN>`. Only some models can speak.
    public void setVoice(String machineCode, int slot, String words) throws PrinterCallFailed {
        String loudestInDefaultVoice = JsonMapper.shared().writeValueAsString(List.of(words, 9, 0));
        call(
                "printer/setvoice",
                machineCode,
                Map.of("aid", Integer.toString(slot), "is_file", "false", "content", loudestInDefaultVoice));
    }

    /// Queues a ticket, and returns the provider's id for it. For two hours, a repeated `originId` queues no other.
    public String print(String machineCode, String originId, String content) throws PrinterCallFailed {
        return required(
                call("print/index", machineCode, Map.of("origin_id", originId, "content", content, "idempotence", "1")),
                "id");
    }

    /// Searches the printer's latest jobs.
    public Optional<QueuedJob> findJob(String machineCode, String originId) throws PrinterCallFailed {
        for (int page = 1; page <= MAX_PAGES; page++) {
            List<JsonNode> rows = call(
                            "printer/getorderpaginglist",
                            machineCode,
                            Map.of("page_index", Integer.toString(page), "page_size", Integer.toString(PAGE_SIZE)))
                    .findParents("origin_id");
            for (JsonNode row : rows) {
                if (row.path("origin_id").asString("").equals(originId)) {
                    JobStatus status = switch (required(row, "status")) {
                        case "1" -> JobStatus.PRINTED;
                        case "2" -> JobStatus.CANCELLED;
                        default -> JobStatus.WAITING;
                    };
                    return Optional.of(new QueuedJob(required(row, "id"), status));
                }
            }
            if (rows.size() < PAGE_SIZE) {
                break;
            }
        }
        return Optional.empty();
    }

    public void cancel(String machineCode, String jobId) throws PrinterCallFailed {
        call("printer/cancelone", machineCode, Map.of("order_id", jobId));
    }

    public void cancelAll(String machineCode) throws PrinterCallFailed {
        call("printer/cancelall", machineCode, Map.of());
    }

    public PrinterStatus status(String machineCode) throws PrinterCallFailed {
        return switch (required(call("printer/getprintstatus", machineCode, Map.of()), "state")) {
            case "0" -> PrinterStatus.OFFLINE;
            case "2" -> PrinterStatus.OUT_OF_PAPER;
            default -> PrinterStatus.ONLINE;
        };
    }

    @Override
    public void close() {
        calls.close();
    }

    /// Any refusal may mean an expired token, so the request is repeated if the store has another.
    private JsonNode call(String action, String machineCode, Map<String, String> fields) throws PrinterCallFailed {
        String token = tokens.findOtherThan("", this::requestToken)
                .orElseThrow(() -> new PrinterCallFailed(Stage.NOT_SENT, "Yilianyun has issued no access token"));
        Map<String, String> form = new HashMap<>(fields);
        form.put("machine_code", machineCode);
        form.put("access_token", token);
        try {
            return post(action, form);
        } catch (PrinterCallFailed failure) {
            if (!failure.isRefusal()) {
                throw failure;
            }
            form.put(
                    "access_token",
                    tokens.findOtherThan(token, this::requestToken).orElseThrow(() -> failure));
            return post(action, form);
        }
    }

    private String requestToken() throws PrinterCallFailed {
        return required(
                post("oauth/oauth", Map.of("grant_type", "client_credentials", "scope", "all")), "access_token");
    }

    private JsonNode post(String action, Map<String, String> fields) throws PrinterCallFailed {
        String timestamp = Long.toString(clock.instant().getEpochSecond());
        Map<String, String> form = new TreeMap<>(fields);
        form.put("client_id", clientId);
        form.put("timestamp", timestamp);
        form.put("id", UUID.randomUUID().toString());
        form.put("sign", DigestUtils.md5DigestAsHex((clientId + timestamp + secret).getBytes(StandardCharsets.UTF_8)));
        HttpRequest request = HttpRequest.newBuilder(URI.create(endpoint + "/" + action))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form.entrySet().stream()
                        .map(field -> field.getKey() + "=" + JsonCalls.encode(field.getValue()))
                        .collect(Collectors.joining("&"))))
                .build();
        return switch (calls.call(request)) {
            case JsonCalls.NoResponse(SendResult.Failure failure) ->
                throw new PrinterCallFailed(
                        failure instanceof SendResult.Later ? Stage.NOT_SENT : Stage.NO_RESPONSE, failure.error());
            case JsonCalls.Response response -> bodyOf(response.body());
        };
    }

    private static JsonNode bodyOf(JsonNode response) throws PrinterCallFailed {
        String error = required(response, "error");
        if (!error.equals("0")) {
            throw new PrinterCallFailed(
                    Stage.REFUSED,
                    Template.shortened(response.path("error_description").asString(error), MAX_ERROR_LENGTH));
        }
        return response.path("body");
    }

    /// Reads a field as text, because the provider sends numbers both with and without quotes.
    private static String required(JsonNode object, String field) throws PrinterCallFailed {
        String value = object.path(field).asString("");
        if (value.isEmpty()) {
            throw new PrinterCallFailed(Stage.NO_RESPONSE, "The response has no " + field);
        }
        return value;
    }
}
