package io.yike.booking.forgetting;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.Problems;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/// The database refuses whatever would be new of a resident who was forgotten, whoever asks for it: 403, as the
/// rights of a token that still lives have ended.
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class ForgottenAdvice {

    private static final String RULE = "who_was_forgotten_has_nothing_new";

    private final Problems problems;

    ForgottenAdvice(Problems problems) {
        this.problems = problems;
    }

    @ExceptionHandler
    void refused(DataIntegrityViolationException refused, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (!String.valueOf(refused.getMessage()).contains(RULE)) {
            throw refused;
        }
        problems.write(
                new Problem(403, "resident_forgotten", "The resident's data was erased", null, List.of(), null),
                request,
                response);
    }
}
