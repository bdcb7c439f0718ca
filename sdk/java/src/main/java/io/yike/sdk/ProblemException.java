package io.yike.sdk;

import io.yike.sdk.model.Problem;
import java.net.http.HttpResponse;

/** An error response from the platform. Identify the error by its stable {@link #code()}. */
public final class ProblemException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Problem problem;
    private final transient HttpResponse<byte[]> response;

    ProblemException(Problem problem, HttpResponse<byte[]> response) {
        super("%s %s: %s%s"
                .formatted(
                        response.statusCode(),
                        problem.code(),
                        problem.title(),
                        problem.fields() == null ? "" : " " + problem.fields()));
        this.problem = problem;
        this.response = response;
    }

    /** Returns the stable problem code, for example {@code quote_expired}. */
    public String code() {
        return problem.code();
    }

    /** Returns the HTTP status. */
    public int status() {
        return response.statusCode();
    }

    /** Returns the whole problem, including any invalid fields. */
    public Problem problem() {
        return problem;
    }

    /** Returns the response, for headers such as {@code Retry-After}. */
    public HttpResponse<byte[]> response() {
        return response;
    }
}
