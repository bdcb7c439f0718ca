package io.yike.cli.commands;

import io.yike.cli.process.Part;
import io.yike.cli.stack.Narrator;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Prints progress, including each change of a part's state, as lines on the console.
public final class Console implements Narrator {

    private final PrintStream out;

    public Console(PrintStream out) {
        this.out = out;
    }

    public void line(String line) {
        synchronized (out) {
            out.println(line);
            out.flush();
        }
    }

    public ProgressBar progressBar() {
        return new ProgressBar(out, isTerminal());
    }

    static boolean isTerminal() {
        return Optional.ofNullable(System.console())
                .filter(java.io.Console::isTerminal)
                .isPresent();
    }

    @Override
    public void note(String line) {
        line("  · " + line);
    }

    @Override
    public void healthy(Part part, Duration took) {
        line("  ✓ %-18s healthy after %5s  %s".formatted(part.name(), seconds(took), part.address()));
    }

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {
        synchronized (out) {
            line("  ✗ %-18s not healthy after %s: %s".formatted(part.name(), seconds(took), reason));
            line("      the end of " + part.log() + ":");
            tail.forEach(log -> line("      | " + log));
        }
    }

    @Override
    public void died(Part part, String reason, Duration pause) {
        line("  ! %-18s %s; restarting in %s".formatted(part.name(), reason, seconds(pause)));
    }

    @Override
    public void restarted(Part part, Duration took) {
        line("  ✓ %-18s healthy again after %s".formatted(part.name(), seconds(took)));
    }

    @Override
    public void stopped(Part part, boolean byItself) {
        line("  ■ %-18s %s".formatted(part.name(), byItself ? "stopped" : "killed: it did not stop in time"));
    }

    public static String seconds(Duration duration) {
        return "%.1f s".formatted(duration.toMillis() / 1000.0);
    }
}
