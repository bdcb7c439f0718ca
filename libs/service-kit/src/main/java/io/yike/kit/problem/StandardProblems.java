package io.yike.kit.problem;

import io.yike.kit.jdbc.RetryableSqlStates;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.memory.BudgetExceeded;
import java.time.Duration;
import java.util.List;

/// The problems common to all services, in addition to the factories of [Problem].
final class StandardProblems {

    private StandardProblems() {}

    static Problem unauthenticated() {
        return of(401, "unauthenticated", "A valid token is required");
    }

    static Problem malformed() {
        return of(400, "malformed_request", "The request is malformed");
    }

    /// The body is not valid JSON.
    static Problem noJson() {
        return new Problem(
                400,
                "malformed_request",
                "The request is malformed",
                null,
                List.of(new FieldProblem("body", FieldCodes.MALFORMED, "is empty, or is not valid JSON")),
                null);
    }

    static Problem invalid(List<FieldProblem> fields) {
        return new Problem(400, "validation_failed", "The request is not valid", null, fields, null);
    }

    static Problem internalError() {
        return of(500, "internal_error", "Something went wrong on our side");
    }

    static Problem of(BudgetExceeded exceeded) {
        Problem problem = exceeded.isTemporary()
                ? unavailable()
                : of(413, "memory_limit", "The request needs more memory than the server allows");
        return problem.withDetail(String.valueOf(exceeded.getMessage()));
    }

    static Problem busy() {
        return Problem.unavailable(Duration.ofSeconds(1));
    }

    static Problem unavailable() {
        return Problem.unavailable(Duration.ofSeconds(5));
    }

    /// Returns a 503 whose detail names the database failure. Its code is the general `unavailable`, which clients
    /// already retry.
    static Problem databaseUnavailable(Throwable failure) {
        if (StatementTimeout.isBehind(failure)) {
            return unavailable()
                    .withDetail("A database query timed out. Retry later, or narrow the filters of a list.");
        }
        return unavailable()
                .withDetail(
                        RetryableSqlStates.isDiskFull(failure)
                                ? "The database's disk is full."
                                : "The database is unavailable.");
    }

    /// The problem for a status set by the framework or the server.
    static Problem of(int status) {
        return switch (status) {
            case 400 -> malformed();
            case 401 -> unauthenticated();
            case 403 -> Problem.forbidden();
            case 404 -> Problem.notFound();
            case 405 -> of(405, "method_not_allowed", "The method is not allowed here");
            case 406 -> of(406, "not_acceptable", "None of the accepted media types is available");
            case 413 -> of(413, "body_too_large", "The body is too large");
            case 415 -> of(415, "unsupported_media_type", "The media type is not supported");
            case 503 -> unavailable();
            default ->
                status >= 400 && status < 500
                        ? of(status, "malformed_request", "The request is malformed")
                        : internalError();
        };
    }

    private static Problem of(int status, String code, String title) {
        return new Problem(status, code, title, null, List.of(), null);
    }
}
