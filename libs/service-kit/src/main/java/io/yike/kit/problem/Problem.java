package io.yike.kit.problem;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// An error response: RFC 9457 problem details with a stable code and no internal information.
///
/// @param code stable, lower_snake_case; also the end of the problem's `type`
/// @param title human-readable, the same for each occurrence of the code
/// @param detail human-readable, specific to this occurrence
/// @param retryAfter sent as `Retry-After`, in whole seconds
public record Problem(
        int status,
        String code,
        String title,
        @Nullable String detail,
        List<FieldProblem> fields,
        @Nullable Duration retryAfter) {

    public Problem {
        if (status < 400 || status > 599) {
            throw new IllegalArgumentException("The problem status must be 400 to 599, not " + status);
        }
        fields = List.copyOf(fields);
    }

    /// 400: one field of the request is not valid.
    public static Problem malformed(String field, String code, @Nullable String message) {
        return new Problem(
                400,
                "validation_failed",
                "The request is not valid",
                null,
                List.of(new FieldProblem(field, code, message)),
                null);
    }

    /// 400: the `cursor` was not issued by this service.
    public static Problem invalidCursor() {
        return new Problem(
                400,
                "invalid_cursor",
                "The cursor is not valid",
                null,
                List.of(new FieldProblem("cursor", "malformed", null)),
                null);
    }

    /// 403: the caller lacks the role.
    public static Problem forbidden() {
        return new Problem(403, "forbidden", "The caller lacks the required role", null, List.of(), null);
    }

    /// 404: the resource does not exist, or belongs to another party.
    public static Problem notFound() {
        return new Problem(404, "not_found", "The resource was not found", null, List.of(), null);
    }

    /// Returns the 412 problem for a request whose `If-Match` is out of date.
    ///
    /// @param resource its name in the title, such as `campaign`
    public static Problem stale(String resource) {
        return new Problem(412, "stale", "The " + resource + " has changed since it was read", null, List.of(), null);
    }

    /// 409: the request conflicts with the current state.
    public static Problem conflict(String code, String title, FieldProblem... fields) {
        return new Problem(409, code, title, null, List.of(fields), null);
    }

    /// 413: the body exceeds its route's limit.
    public static Problem bodyTooLarge(long limitBytes) {
        return new Problem(
                413,
                "body_too_large",
                "The body is too large",
                String.format(Locale.ROOT, "The limit of this route is %,d bytes.", limitBytes),
                List.of(),
                null);
    }

    /// 422: the request violates a business rule.
    public static Problem unprocessable(String code, String title, FieldProblem... fields) {
        return new Problem(422, code, title, null, List.of(fields), null);
    }

    /// 503: a later retry may succeed.
    public static Problem unavailable(Duration retryAfter) {
        return new Problem(503, "unavailable", "The service is temporarily unavailable", null, List.of(), retryAfter);
    }

    public Problem withDetail(String text) {
        return new Problem(status, code, title, text, fields, retryAfter);
    }
}
