package io.yike.cli.commands;

import io.yike.cli.process.Health;
import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.PartRecord;
import io.yike.cli.stack.SupervisorLock;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "status",
        description = {
            "Shows each part's process, address, health and memory.",
            "The parts are the services, PostgreSQL, the broker and Redis."
        })
final class StatusCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws IOException {
        var console = new Console(System.out);
        var parts = data.folder().records().list().stream()
                .flatMap(StatusCommand::withItsServices)
                .toList();
        if (parts.isEmpty()) {
            console.line("nothing is running (data: " + data.folder().root() + ")");
            return Yike.FAILED;
        }
        console.line("%-18s %8s  %-24s %8s  %s".formatted("PART", "PID", "ADDRESS", "MEMORY", "HEALTH"));
        var probe = new HealthProbe();
        var allHealthy = true;
        var countedPids = new HashSet<Long>();
        for (var part : parts) {
            var health = health(part, probe);
            allHealthy &= health instanceof Health.Up;
            console.line("%-18s %8d  %-24s %8s  %s"
                    .formatted(
                            part.part(),
                            part.process().pid(),
                            part.address(),
                            countedPids.add(part.process().pid()) ? memory(part) : "shared",
                            switch (health) {
                                case Health.Up() -> "healthy";
                                case Health.Down(String reason) -> reason;
                            }));
        }
        if (SupervisorLock.holder(data.folder()).isEmpty()) {
            console.line("these processes have no supervisor: `yike down` stops them");
            allHealthy = false;
        }
        return allHealthy ? Yike.OK : Yike.FAILED;
    }

    /// A process that runs several services gets one row for each.
    private static Stream<PartRecord> withItsServices(PartRecord part) {
        if (!part.health().contains("=")) {
            return Stream.of(part);
        }
        return Arrays.stream(part.health().split(" ", -1))
                .map(service -> service.split("=", 2))
                .map(nameAndUrl -> new PartRecord(
                        nameAndUrl[0], part.process(), nameAndUrl[1].replaceFirst("/actuator.*", ""), nameAndUrl[1]));
    }

    private static String memory(PartRecord part) {
        return Memory.residentMebibytes(part.process())
                .map(mebibytes -> mebibytes + " MB")
                .orElse("-");
    }

    private static Health health(PartRecord part, HealthProbe probe) {
        return part.process().find().isPresent() ? probe.check(part.health()) : Health.down("its process has exited");
    }
}
