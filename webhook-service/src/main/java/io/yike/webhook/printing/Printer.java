package io.yike.webhook.printing;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store's cloud printer.
///
/// @param paperWidth in millimetres
/// @param problem why its last ticket did not print in time; null once a ticket has printed
record Printer(
        UUID storeId,
        String machineCode,
        int paperWidth,
        String language,
        @Nullable PrinterProblem problem,
        @Nullable Instant lastPrintedAt) {}
