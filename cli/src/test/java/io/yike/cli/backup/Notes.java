package io.yike.cli.backup;

import io.yike.cli.process.Part;
import io.yike.cli.stack.Narrator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Records what a backup or restore reports.
final class Notes implements Narrator {

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private Consumer<String> listener = _ -> {};

    String all() {
        return String.join("\n", lines);
    }

    /// An activity that is cancelled, as by Ctrl-C, when it reports a line that contains the text.
    Activity cancelledAt(String text) {
        var activity = new Activity(this);
        listener = line -> {
            if (line.contains(text)) {
                activity.cancel();
            }
        };
        return activity;
    }

    @Override
    public void note(String line) {
        lines.add(line);
        listener.accept(line);
    }

    @Override
    public void healthy(Part part, Duration took) {
        lines.add(part.name() + " is healthy");
    }

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {
        lines.add(part.name() + " failed: " + reason + tail);
    }

    @Override
    public void died(Part part, String how, Duration pause) {
        lines.add(part.name() + " " + how);
    }

    @Override
    public void restarted(Part part, Duration took) {
        lines.add(part.name() + " restarted");
    }

    @Override
    public void stopped(Part part, boolean byItself) {
        lines.add(part.name() + " stopped");
    }
}
