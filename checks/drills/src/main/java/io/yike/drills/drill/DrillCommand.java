package io.yike.drills.drill;

import io.yike.cli.commands.AddedCommand;
import io.yike.cli.commands.Yike;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The registry of drills. Without a name, it lists them.
@Command(
        name = "drill",
        description = "Rehearses a failover, a crash, an upgrade or a restore under load, then checks the invariants.",
        synopsisSubcommandLabel = "NAME",
        commandListHeading = "Drills:%n",
        subcommands = {
            AllDrills.class,
            // Failovers
            PostgresFailover.class,
            BrokerNode.class,
            RedisFailover.class,
            // Crashes
            ServeCrashes.class,
            TwoInstances.class,
            // Containers
            ComposeFaults.class,
            KubernetesRollouts.class,
            // Upgrades
            RollingUpgrade.class,
            Rollback.class,
            // Storage
            DiskFull.class,
            PointInTimeRestore.class,
            // History
            Year.class,
        })
public final class DrillCommand implements AddedCommand {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getOut());
        return Yike.OK;
    }
}
