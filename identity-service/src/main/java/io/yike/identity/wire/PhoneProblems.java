package io.yike.identity.wire;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;

/// Problems with the field `phone` of a request.
public final class PhoneProblems {

    private PhoneProblems() {}

    public static ProblemException invalid() {
        return new ProblemException(Problem.unprocessable(
                "phone_invalid", "This is not a phone number", new FieldProblem("phone", "phone_invalid", null)));
    }
}
