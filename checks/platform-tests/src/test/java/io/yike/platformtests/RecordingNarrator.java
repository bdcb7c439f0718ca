package io.yike.platformtests;

import io.yike.cli.process.Part;
import io.yike.cli.stack.Narrator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Logs the parts' state changes, and counts restarts for tests that wait for one.
public final class RecordingNarrator implements Narrator {

    private final List<String> lines = new CopyOnWriteArrayList<>();

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /// How often the part has been restarted.
    long restarts(String part) {
        return lines.stream().filter((part + " is back")::equals).count();
    }

    @Override
    public void note(String line) {
        add(line);
    }

    @Override
    public void healthy(Part part, Duration took) {
        add(part.name() + " is healthy");
    }

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {
        add(part.name() + " failed: " + reason + " " + tail);
    }

    @Override
    public void died(Part part, String how, Duration pause) {
        add(part.name() + " " + how);
    }

    @Override
    public void restarted(Part part, Duration took) {
        add(part.name() + " is back");
    }

    @Override
    public void stopped(Part part, boolean byItself) {
        add(part.name() + (byItself ? " stopped" : " did not stop in time"));
    }

    private void add(String line) {
        lines.add(line);
        System.getLogger(RecordingNarrator.class.getName()).log(System.Logger.Level.INFO, line);
    }
}
