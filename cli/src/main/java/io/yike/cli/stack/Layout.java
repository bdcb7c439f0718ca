package io.yike.cli.stack;

/// How the services are spread over JVMs.
public sealed interface Layout {

    /// All services in one JVM, compiled by C1 only, which starts fastest.
    Layout QUICK = new OneProcess("1g", false);

    /// The number of instances of each service.
    int instances();

    /// One JVM per instance of each service.
    record Separate(int instances) implements Layout {}

    /// One JVM for all services, or one such JVM per instance.
    ///
    /// @param heap the maximum, such as `1500m`
    /// @param isOptimised whether the JVM is set up for a long run, with C2 and short pauses
    record OneProcess(String heap, boolean isOptimised, int instances) implements Layout {

        public OneProcess(String heap, boolean isOptimised) {
            this(heap, isOptimised, 1);
        }
    }
}
