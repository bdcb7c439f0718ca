package io.yike.booking.wire;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// Refusals as problems, and who may do what at a facility.
public final class Refusals {

    private Refusals() {}

    /// 422: a rule refuses the request.
    public static ProblemException rule(String code, String title, String field) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }

    /// 409: the state refuses the request; one field is at fault.
    public static ProblemException conflict(String code, String title, String field) {
        return new ProblemException(Problem.conflict(code, title, new FieldProblem(field, code, null)));
    }

    /// 409: the state refuses the request.
    public static ProblemException conflict(String code, String title) {
        return new ProblemException(Problem.conflict(code, title));
    }

    /// 409: too many wrong codes; others with a right one get in.
    public static ProblemException doorLocked(Instant until, Instant now) {
        return new ProblemException(
                new Problem(409, "door_locked", "Too many wrong codes", null, List.of(), Duration.between(now, until)));
    }

    public static ProblemException lockTaken() {
        return rule("lock_taken", "Another facility uses this lock", "lockId");
    }

    public static ProblemException stale() {
        return new ProblemException(
                new Problem(412, "stale", "The resource has changed since it was read", null, List.of(), null));
    }

    public static ProblemException notFound() {
        return new ProblemException(Problem.notFound());
    }

    /// The only resident that the caller acts for.
    ///
    /// @throws ProblemException 403 if there is none, or are several
    public static UUID onlyResident(Caller caller) {
        Set<String> residents = caller.idsOf(Role.RESIDENT);
        if (residents.size() != 1) {
            throw new ProblemException(Problem.forbidden());
        }
        try {
            return UUID.fromString(residents.iterator().next());
        } catch (IllegalArgumentException anotherForm) {
            throw new ProblemException(Problem.forbidden());
        }
    }

    /// The resident who is named, if the caller acts for them.
    ///
    /// @throws ProblemException 422 otherwise
    public static UUID resident(Caller caller, UUID named) {
        if (!caller.is(Role.RESIDENT, named)) {
            throw rule("mandate_required", "The caller has no mandate from the resident", "residentId");
        }
        return named;
    }

    /// Whether the caller keeps this facility.
    public static boolean keeps(Caller caller, UUID facilityId) {
        return caller.has(Role.KEEPER) && caller.is("facility", facilityId);
    }

    /// Whether the caller keeps this facility, or is an operator.
    public static boolean manages(Caller caller, UUID facilityId) {
        return caller.has(Role.OPERATOR) || keeps(caller, facilityId);
    }

    /// Passes the facility's keeper, and operators.
    ///
    /// @throws ProblemException 404 otherwise
    public static void requireKeeper(Caller caller, UUID facilityId) {
        if (!manages(caller, facilityId)) {
            throw notFound();
        }
    }
}
