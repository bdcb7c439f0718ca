package io.yike.identity.http;

import io.yike.kit.http.EntityTag;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.util.List;

/// Who edits has seen the last version.
public final class Versions {

    private Versions() {}

    /// Passes when the caller edited this version.
    ///
    /// @throws ProblemException 412 `precondition_failed` when the caller edited another version
    public static void requireMatch(String ifMatch, long version) {
        if (!EntityTag.matches(ifMatch, version)) {
            throw stale();
        }
    }

    public static ProblemException stale() {
        return new ProblemException(new Problem(
                412, "precondition_failed", "The resource has changed since it was read", null, List.of(), null));
    }
}
