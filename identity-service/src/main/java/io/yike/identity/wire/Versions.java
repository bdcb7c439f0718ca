package io.yike.identity.wire;

import io.yike.kit.http.EntityTag;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.util.List;

/// Optimistic locking: checks that an edit is based on the current version.
public final class Versions {

    private Versions() {}

    /// Checks that `If-Match` names this version.
    ///
    /// @throws ProblemException 412 `precondition_failed` if it names another version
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
