package io.yike.drills.drill;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "all", description = "Runs every drill with its variants, and prints one table.")
final class AllDrills implements Callable<Integer> {

    @Mixin
    private DrillOptions options = new DrillOptions();

    @Option(
            names = "--only",
            paramLabel = "VARIANT",
            description = "Runs only this row of the table, such as 'postgres-failover --frozen'. May be repeated.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        options.validate(spec);
        return new DrillRunner(options).runAll(selected());
    }

    /// The variants that `--only` names, or all.
    Map<String, Drill> selected() {
        var variants = variants();
        if (only.isEmpty()) {
            return variants;
        }
        if (!variants.keySet().containsAll(only)) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--only must be one of: " + String.join(", ", variants.keySet()));
        }
        variants.keySet().retainAll(only);
        return variants;
    }

    /// The variants of every drill, by their command line.
    private static Map<String, Drill> variants() {
        var variants = new LinkedHashMap<String, Drill>();
        new CommandLine(new DrillCommand()).getSubcommands().forEach((name, command) -> {
            if (command.getCommandSpec().userObject() instanceof Drill drill) {
                for (var options : drill.variants()) {
                    var line = (name + " " + options).strip();
                    var parsed = new CommandLine(new DrillCommand()).parseArgs(line.split(" +", -1));
                    variants.put(line, (Drill) parsed.subcommand().commandSpec().userObject());
                }
            }
        });
        return variants;
    }
}
