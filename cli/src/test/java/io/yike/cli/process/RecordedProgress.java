package io.yike.cli.process;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Records each state change of a part as a line of text.
public final class RecordedProgress implements Progress {

    private final Queue<String> events = new ConcurrentLinkedQueue<>();

    public List<String> events() {
        return List.copyOf(events);
    }

    @Override
    public void healthy(Part part, Duration took) {
        events.add(part.name() + " healthy");
    }

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {
        events.add(part.name() + " failed: " + reason + " " + tail);
    }

    @Override
    public void died(Part part, String how, Duration pause) {
        events.add(part.name() + " died: " + how);
    }

    @Override
    public void restarted(Part part, Duration took) {
        events.add(part.name() + " restarted");
    }

    @Override
    public void stopped(Part part, boolean byItself) {
        events.add(part.name() + (byItself ? " stopped" : " killed"));
    }
}
