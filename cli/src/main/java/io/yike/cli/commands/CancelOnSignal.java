package io.yike.cli.commands;

import io.yike.cli.backup.Activity;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// On Ctrl-C, cancels the activity and delays the exit until it has cleaned up.
final class CancelOnSignal implements AutoCloseable {

    private final CountDownLatch finished = new CountDownLatch(1);

    CancelOnSignal(Activity activity) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cancel(activity), "cancel"));
    }

    private void cancel(Activity activity) {
        if (finished.getCount() == 0) {
            return;
        }
        activity.note("cancelling and cleaning up");
        activity.cancel();
        try {
            if (!finished.await(1, TimeUnit.MINUTES)) {
                activity.note("cleaning up did not finish; run the command again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        finished.countDown();
    }
}
