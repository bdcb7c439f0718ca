package io.yike.cli.backup;

import io.yike.cli.stack.Narrator;
import java.io.InterruptedIOException;
import java.time.Duration;

/// Reports the progress of a backup or restore, and lets another thread cancel it.
public final class Activity {

    private static final Duration REPORT_EVERY = Duration.ofSeconds(5);

    private final Narrator narrator;
    private volatile boolean cancelled;
    private String step = "";
    private long bytes;
    private long reportedAt = System.nanoTime();

    public Activity(Narrator narrator) {
        this.narrator = narrator;
    }

    /// Cancels the backup or restore, which then ends with an [InterruptedIOException] at its next step or block
    /// of data.
    public void cancel() {
        cancelled = true;
    }

    Narrator narrator() {
        return narrator;
    }

    public void note(String line) {
        narrator.note(line);
    }

    void begin(String next) throws InterruptedIOException {
        checkCancelled();
        step = next;
        bytes = 0;
        reportedAt = System.nanoTime();
        note(next);
    }

    void advance(int more) throws InterruptedIOException {
        checkCancelled();
        bytes += more;
        if (System.nanoTime() - reportedAt > REPORT_EVERY.toNanos()) {
            reportedAt = System.nanoTime();
            note("%s: %d MB so far".formatted(step, bytes / 1_000_000));
        }
    }

    void checkCancelled() throws InterruptedIOException {
        if (cancelled) {
            throw new InterruptedIOException("cancelled before it was complete; run the command again");
        }
    }
}
