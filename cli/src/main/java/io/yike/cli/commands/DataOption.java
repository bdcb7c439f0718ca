package io.yike.cli.commands;

import io.yike.cli.stack.DataFolder;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The option `--data`, which selects a stack by its data folder.
public final class DataOption {

    @Option(names = "--data", paramLabel = "DIR", description = "The data folder (default: .yike in the checkout).")
    private Path folder = checkout().resolve(".yike");

    public DataFolder folder() {
        return new DataFolder(folder);
    }

    /// The checkout or unpacked package. The `yike` script passes it as `YIKE_HOME`.
    public static Path checkout() {
        return Path.of(Optional.ofNullable(System.getenv("YIKE_HOME")).orElse(""))
                .toAbsolutePath();
    }
}
