package io.yike.cli.commands;

import java.io.PrintStream;

/// A progress bar. On a terminal it redraws one line; otherwise it prints one line per step.
public final class ProgressBar {

    private static final int WIDTH = 40;

    private final PrintStream out;
    private final boolean terminal;
    private int shown = -1;

    ProgressBar(PrintStream out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    /// Redraws the bar. Without a terminal, it does so only when the bar has grown or is full.
    public void show(int ended, int all) {
        int filled = (int) ((long) ended * WIDTH / Math.max(1, all));
        boolean over = ended >= all;
        if (filled == shown && !(terminal || over)) {
            return;
        }
        shown = filled;
        synchronized (out) {
            out.print((terminal ? "\r" : "") + bar(filled) + " " + ended + "/" + all + (terminal && !over ? "" : "\n"));
            out.flush();
        }
    }

    private static String bar(int filled) {
        return "  [" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "]";
    }
}
