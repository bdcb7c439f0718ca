package io.yike.kit.problem;

import io.yike.kit.jdbc.RetryableSqlStates;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.memory.BudgetExceeded;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.validation.method.MethodValidationException;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.MissingRequestHeaderException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.ServletRequestBindingException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import tools.jackson.core.JacksonException;

/// Renders every exception that leaves a controller.
@RestControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
final class ProblemAdvice extends ResponseEntityExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(ProblemAdvice.class);

    private final Problems problems;

    ProblemAdvice(Problems problems) {
        this.problems = problems;
    }

    @ExceptionHandler
    ResponseEntity<Object> refused(ProblemException refused, ServletWebRequest request) {
        return respond(refused.problem(), new HttpHeaders(), request);
    }

    @ExceptionHandler
    ResponseEntity<Object> forbidden(AccessDeniedException denied, ServletWebRequest request) {
        return respond(Problem.forbidden(), new HttpHeaders(), request);
    }

    @ExceptionHandler
    ResponseEntity<Object> unauthenticated(AuthenticationException failure, ServletWebRequest request) {
        return respond(StandardProblems.unauthenticated(), new HttpHeaders(), request);
    }

    @ExceptionHandler
    ResponseEntity<Object> serviceUnavailable(ServiceUnavailable unavailable, ServletWebRequest request) {
        log.warn("Returning 503: {}", unavailable.getMessage());
        return respond(StandardProblems.unavailable(), new HttpHeaders(), request);
    }

    @ExceptionHandler
    ResponseEntity<Object> noMemory(BudgetExceeded exceeded, ServletWebRequest request) {
        log.warn("Refusing a request: {}", exceeded.getMessage());
        return respond(StandardProblems.of(exceeded), new HttpHeaders(), request);
    }

    /// Returns 503 while the database is unavailable, so that the client can retry. A connection lost
    /// during a transaction shows up as a failed commit or rollback.
    @ExceptionHandler({
        CannotCreateTransactionException.class,
        TransactionSystemException.class,
        DataAccessResourceFailureException.class,
        RecoverableDataAccessException.class,
        QueryTimeoutException.class
    })
    ResponseEntity<Object> databaseUnavailable(RuntimeException unavailable, ServletWebRequest request) {
        if (RetryableSqlStates.isDiskFull(unavailable)) {
            // Without a stack trace, because the log may be on the same disk.
            log.error("Returning 503: the database's disk is full");
        } else if (StatementTimeout.isBehind(unavailable)) {
            log.error("Returning 503: a statement timed out (YIKE_DB_STATEMENT_TIMEOUT) or was cancelled", unavailable);
        } else {
            log.error("Returning 503: the database is unavailable", unavailable);
        }
        return respond(StandardProblems.databaseUnavailable(unavailable), new HttpHeaders(), request);
    }

    /// Returns 503 for a retryable SQL error that Spring does not classify, such as a write to a read-only former
    /// primary. Any other gives 500.
    @ExceptionHandler
    @Nullable ResponseEntity<Object> unknownToSpring(UncategorizedSQLException failure, ServletWebRequest request) {
        return RetryableSqlStates.isBehind(failure)
                ? databaseUnavailable(failure, request)
                : unforeseen(failure, request);
    }

    /// Deadlocks and serialization failures: the transaction was rolled back, and a retry may succeed.
    @ExceptionHandler
    ResponseEntity<Object> collided(ConcurrencyFailureException collided, ServletWebRequest request) {
        log.warn("Returning 503: concurrent transactions conflicted", collided);
        return respond(StandardProblems.busy(), new HttpHeaders(), request);
    }

    @ExceptionHandler
    @Nullable ResponseEntity<Object> unforeseen(Exception unforeseen, ServletWebRequest request) {
        if (committed(request)) {
            // The client has disconnected or has a partial response, so no error can be sent.
            log.debug("The response was interrupted", unforeseen);
            return null;
        }
        log.error("Returning 500: unexpected error", unforeseen);
        return respond(StandardProblems.internalError(), new HttpHeaders(), request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleMethodArgumentNotValid(
            MethodArgumentNotValidException invalid, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        return respond(StandardProblems.invalid(FieldProblems.of(invalid.getAllErrors())), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleHandlerMethodValidationException(
            HandlerMethodValidationException invalid, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        if (invalid.isForReturnValue()) {
            return unforeseen(invalid, (ServletWebRequest) request);
        }
        return respond(StandardProblems.invalid(FieldProblems.of(invalid)), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleMethodValidationException(
            MethodValidationException invalid, HttpHeaders headers, HttpStatus status, WebRequest request) {
        if (invalid.isForReturnValue()) {
            return unforeseen(invalid, (ServletWebRequest) request);
        }
        return respond(StandardProblems.invalid(FieldProblems.of(invalid)), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleHttpMessageNotReadable(
            HttpMessageNotReadableException unreadable,
            HttpHeaders headers,
            HttpStatusCode status,
            WebRequest request) {
        Optional<BodyTooLarge> tooLarge = cause(unreadable, BodyTooLarge.class);
        if (tooLarge.isPresent()) {
            return respond(Problem.bodyTooLarge(tooLarge.get().limitBytes()), headers, request);
        }
        List<FieldProblem> fields =
                cause(unreadable, JacksonException.class).map(FieldProblems::of).orElse(List.of());
        return respond(
                fields.isEmpty() ? StandardProblems.noJson() : StandardProblems.invalid(fields), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleMissingServletRequestParameter(
            MissingServletRequestParameterException missing,
            HttpHeaders headers,
            HttpStatusCode status,
            WebRequest request) {
        return respond(required(missing.getParameterName()), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleServletRequestBindingException(
            ServletRequestBindingException binding, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        return respond(
                binding instanceof MissingRequestHeaderException missing
                        ? required(missing.getHeaderName())
                        : StandardProblems.malformed(),
                headers,
                request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleTypeMismatch(
            TypeMismatchException mismatch, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        String name = mismatch instanceof MethodArgumentTypeMismatchException argument
                ? FieldProblems.wireName(argument.getParameter())
                : Objects.requireNonNullElse(mismatch.getPropertyName(), "request");
        boolean isEnumValue = isEnum(mismatch.getRequiredType())
                || cause(mismatch, ConversionFailedException.class)
                        .map(failed -> isEnum(failed.getTargetType().getType()))
                        .orElse(false);
        return respond(
                Problem.malformed(
                        name,
                        isEnumValue ? FieldCodes.NOT_ALLOWED : FieldCodes.MALFORMED,
                        isEnumValue ? "is not an allowed value" : "has the wrong type or format"),
                headers,
                request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleExceptionInternal(
            Exception thrown, @Nullable Object body, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        if (status.is5xxServerError() && status.value() != 503) {
            return unforeseen(thrown, (ServletWebRequest) request);
        }
        return committed((ServletWebRequest) request)
                ? null
                : respond(StandardProblems.of(status.value()), headers, request);
    }

    private ResponseEntity<Object> respond(Problem problem, HttpHeaders headers, WebRequest request) {
        return problems.entity(problem, ((ServletWebRequest) request).getRequest(), headers);
    }

    private static boolean isEnum(@Nullable Class<?> type) {
        return type != null && type.isEnum();
    }

    private static Problem required(String name) {
        return Problem.malformed(name, FieldCodes.REQUIRED, "is missing");
    }

    private static boolean committed(ServletWebRequest request) {
        return request.getResponse() != null && request.getResponse().isCommitted();
    }

    private static <T extends Throwable> Optional<T> cause(Throwable failure, Class<T> type) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return Optional.of(type.cast(cause));
            }
        }
        return Optional.empty();
    }
}
