package io.yike.sdk;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** An API request before authentication and retries are applied. */
public final class Call {

    private final String method;
    private String path;
    private final Map<String, JsonNode> query = new LinkedHashMap<>();
    private final Map<String, String> headers = new LinkedHashMap<>();
    private byte @Nullable [] body;
    private boolean isKeyed;
    private boolean isIdempotent;

    /** Creates a call. The path can include a query. */
    public Call(String method, String path) {
        this.method = method;
        this.path = path;
        isIdempotent = method.equals("GET") || method.equals("PUT") || method.equals("DELETE");
        headers.put("Accept", "application/json");
    }

    Call path(String name, Object value) {
        path = path.replace("{" + name + "}", encoded(value.toString()));
        return this;
    }

    Call query(@Nullable Object parameters) {
        if (parameters != null) {
            Json.MAPPER.valueToTree(parameters).properties().forEach(each -> query.put(each.getKey(), each.getValue()));
        }
        return this;
    }

    Call query(String name, @Nullable String value) {
        if (value != null) {
            query.put(name, Json.MAPPER.getNodeFactory().stringNode(value));
        }
        return this;
    }

    /** Disables retries: a successful update changes the ETag, so a repeat would be refused. */
    Call ifMatch(String tag) {
        isIdempotent = false;
        return header("If-Match", tag);
    }

    public Call header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Marks the call as taking an idempotency key, which makes retries safe. */
    public Call keyed() {
        isKeyed = true;
        return this;
    }

    Call idempotent() {
        isIdempotent = true;
        return this;
    }

    public Call json(@Nullable Object content) {
        return content == null ? this : bytes(Json.MAPPER.writeValueAsBytes(content), "application/json");
    }

    /** Sets fields of an edit's JSON body to null. A dot separates the names of nested fields. */
    Call withNulls(List<String> fields) {
        if (fields.isEmpty() || body == null || !method.equals("PUT")) {
            return this;
        }
        JsonNode edit = Json.MAPPER.readTree(body);
        for (String field : fields) {
            JsonPointer place = JsonPointer.compile("/" + field.replace('.', '/'));
            edit.withObject(place.head()).putNull(place.last().getMatchingProperty());
        }
        return json(edit);
    }

    public Call bytes(byte[] content, String type) {
        body = content;
        return header("Content-Type", type);
    }

    boolean isKeyed() {
        return isKeyed;
    }

    /** Whether repeating the call has the same effect as sending it once. */
    boolean isIdempotent() {
        return isIdempotent;
    }

    HttpRequest.Builder request(URI platform) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(platform.toString().replaceAll("/+$", "") + path + queryString()))
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::setHeader);
        return request;
    }

    private String queryString() {
        StringJoiner text = new StringJoiner("&", "?", "").setEmptyValue("");
        query.forEach((name, value) -> {
            if (value.isArray()) {
                value.forEach(one -> text.add(name + "=" + encoded(one.asString())));
            } else {
                text.add(name + "=" + encoded(value.asString()));
            }
        });
        return text.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
