package io.yike.pages;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// A stub's response, if it is not the operation's usual success.
///
/// @param type the content type; null without a body
/// @param isInvalid whether it violates the contract on purpose
record Reply(int status, @Nullable String type, String text, boolean isInvalid) {

    /// A service omits a removed field, also if a fake returns the request that removed it.
    private static final JsonMapper WITHOUT_NULLS = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withContentInclusion(Include.NON_NULL))
            .build();

    static Reply json(int status, Object body) {
        return text(status, "application/json", WITHOUT_NULLS.writeValueAsString(body));
    }

    static Reply text(int status, String type, String text) {
        return new Reply(status, type, text, false);
    }

    static Reply empty(int status) {
        return new Reply(status, null, "", false);
    }

    static Reply problem(int status, String code) {
        return problem(status, code, Map.of());
    }

    /// @param more further members, such as `detail` or `fields`
    static Reply problem(int status, String code, Map<String, ?> more) {
        Map<String, Object> problem = new HashMap<>(more);
        problem.putAll(Map.of("type", "urn:yike:problem:" + code, "title", code, "status", status, "code", code));
        return text(status, "application/problem+json", JsonMapper.shared().writeValueAsString(problem));
    }

    /// Marks a response that no service would send, such as a proxy's error page. It is sent as it is, and the test
    /// fails if it is valid after all.
    Reply deliberatelyInvalid() {
        return new Reply(status, type, text, true);
    }
}
