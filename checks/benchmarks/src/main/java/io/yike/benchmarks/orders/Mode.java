package io.yike.benchmarks.orders;

import io.yike.cli.settings.HeapLimit;
import io.yike.cli.stack.Layout;

/// How a measured platform spreads its services over JVMs.
enum Mode {
    /// All services run in one JVM, as with `yike serve`.
    ONE("one process, C2", new Layout.OneProcess(HeapLimit.byDefault().size(), true)),

    /// Each service runs in its own JVM, as with `./yike up --separate`.
    SEPARATE("one process per service, C1", new Layout.Separate(1));

    final String title;

    @SuppressWarnings("ImmutableEnumChecker") // Both layouts are records of immutable values.
    final Layout layout;

    Mode(String title, Layout layout) {
        this.title = title;
        this.layout = layout;
    }
}
