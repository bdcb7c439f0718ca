package io.yike.benchmarks.orders;

import io.yike.cli.process.Part;
import io.yike.cli.stack.Narrator;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/// Prints only failures of the stack.
public record FailurePrinter(PrintWriter out) implements Narrator {

    @Override
    public void note(String line) {}

    @Override
    public void healthy(Part part, Duration took) {}

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {
        out.println(part.name() + " is not healthy: " + reason);
        tail.forEach(out::println);
        out.flush();
    }

    @Override
    public void died(Part part, String how, Duration pause) {
        out.println(part.name() + " " + how);
        out.flush();
    }

    @Override
    public void restarted(Part part, Duration took) {}

    @Override
    public void stopped(Part part, boolean byItself) {}
}
