package io.yike.demo.stack;

import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.stack.StartFailed;
import io.yike.engines.InstalledEngines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The changes that a test scenario, such as an upgrade drill, makes to a [LocalStack]. The default methods change
/// nothing.
public interface StackOverrides {

    StackOverrides NONE = new StackOverrides() {};

    /// The programs to run instead of the embedded PostgreSQL and Redis.
    default InstalledEngines installedEngines() {
        return InstalledEngines.NONE;
    }

    /// PostgreSQL's folder. Its data is in `data` below it.
    default Path postgresFolder(Path usual) {
        return usual;
    }

    /// Called before the engines start. `postgres.prepare()` creates the data folder, for example to configure it.
    default void beforeEngines(PostgresEngine postgres, RedisEngine redis) throws IOException, StartFailed {}

    /// The built checkout or unpacked package that a process runs. Called for each explicit start of the process.
    ///
    /// @param process one of [LocalStack#serviceProcesses()]
    default Path release(String process, Path usual) {
        return usual;
    }

    /// Whether the stack starts this process itself. [LocalStack#resume] starts the others.
    default boolean startsWithStack(String process) {
        return true;
    }

    /// The class path of an instance: the folder of its classes, then its libraries. Called for each explicit start.
    default List<Path> classPath(String instance, List<Path> usual) throws IOException {
        return usual;
    }

    /// Changes the environment variables of an instance. Called for each explicit start of its process.
    ///
    /// @param instance such as `order-service` or `order-service-2`
    default void editVariables(String instance, Map<String, String> variables) {}
}
