package io.yike.drills.drill;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// One drill. A subclass has a `@Command` with its name, may have `@Option`s, and is listed in [DrillCommand].
abstract class Drill implements Callable<Integer> {

    @Mixin
    private DrillOptions options = new DrillOptions();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /// Starts the platform, injects the fault under load and records the goals. The invariants are checked afterwards.
    abstract void run(DrillRun run) throws Exception;

    /// The programs that must be installed.
    List<Program> programs() {
        return List.of(Program.RABBITMQ);
    }

    /// The options of each run in `drill all`; an empty string runs the defaults.
    List<String> variants() {
        return List.of("");
    }

    /// Whether this variant proves that the check detects a loss. `drill all` then requires lost orders.
    boolean mustLoseOrders() {
        return false;
    }

    /// Rejects invalid options with [#misuse], before anything starts.
    void validate() {}

    final ParameterException misuse(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    @Override
    public final Integer call() throws Exception {
        options.validate(spec);
        validate();
        return new DrillRunner(options).runOne(spec.name(), this);
    }
}
