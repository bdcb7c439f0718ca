package io.yike.kit.loop;

import io.yike.kit.jdbc.RetryableSqlStates;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.AmqpException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.web.client.ResourceAccessException;

/// Distinguishes transient infrastructure failures from permanent failures such as poison messages.
public final class Outage {

    private Outage() {}

    /// Whether an unchanged retry may succeed: after a lost connection, a deadlock, a serialization failure
    /// or an unavailable service.
    public static boolean is(Throwable failure) {
        if (RetryableSqlStates.isBehind(failure)) {
            return true;
        }
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case TransientDataAccessException transientFailure -> {
                    return true;
                }
                case RecoverableDataAccessException recoverable -> {
                    return true;
                }
                case DataAccessResourceFailureException connection -> {
                    return true;
                }
                case CannotCreateTransactionException connection -> {
                    return true;
                }
                case TransactionSystemException commit -> {
                    return true;
                }
                case AmqpException broker -> {
                    return true;
                }
                case ServiceUnavailable peer -> {
                    return true;
                }
                case ResourceAccessException peer -> {
                    return true;
                }
                case ProblemException refusal
                when refusal.problem().status() == 503 -> {
                    return true;
                }
                default -> {}
            }
        }
        return false;
    }
}
