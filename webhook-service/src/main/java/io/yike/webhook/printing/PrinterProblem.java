package io.yike.webhook.printing;

import io.yike.messages.PrinterCallFailed;
import io.yike.messages.YilianyunClient;
import org.jspecify.annotations.Nullable;

/// Why a ticket has not printed.
///
/// @param detail the provider's own words for a refusal
record PrinterProblem(Cause cause, @Nullable String detail) {

    static final PrinterProblem UNKNOWN = new PrinterProblem(Cause.UNKNOWN, null);

    enum Cause {
        OFFLINE,
        OUT_OF_PAPER,
        REFUSED,
        UNKNOWN
    }

    static PrinterProblem of(PrinterCallFailed failure) {
        return failure.isRefusal() ? new PrinterProblem(Cause.REFUSED, failure.getMessage()) : UNKNOWN;
    }

    static PrinterProblem of(YilianyunClient.PrinterStatus status) {
        return switch (status) {
            case OFFLINE -> new PrinterProblem(Cause.OFFLINE, null);
            case OUT_OF_PAPER -> new PrinterProblem(Cause.OUT_OF_PAPER, null);
            case ONLINE -> UNKNOWN;
        };
    }
}
