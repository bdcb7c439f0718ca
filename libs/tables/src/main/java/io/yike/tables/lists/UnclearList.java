package io.yike.tables.lists;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.util.List;
import java.util.Locale;

/// A list cannot be read until the user changes it, or answers one of its [questions][FileQuestions].
public final class UnclearList extends ProblemException {

    private final String explanation;

    /// Creates the refusal.
    ///
    /// @param field the field or parameter that the problem is about
    public UnclearList(String field, String code, String explanation) {
        super(new Problem(
                400,
                "malformed_request",
                "The request is not valid",
                null,
                List.of(new FieldProblem(field, code, explanation)),
                null));
        this.explanation = explanation;
    }

    /// Creates the refusal of a file with more rows, units or bins than one import takes.
    public static UnclearList tooLarge(int limit, String things) {
        return new UnclearList(
                "body", "too_large", String.format(Locale.ROOT, "The file has more than %,d %s", limit, things));
    }

    @Override
    public String getMessage() {
        return explanation;
    }
}
