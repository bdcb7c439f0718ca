package io.yike.drills.drill;

import io.yike.cli.process.Health;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import io.yike.cli.process.StopPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/// One of the stack's engines under another name and with further configuration, such as a replica.
record CustomEngine(String name, Part engine, Configuration configuration) implements Part {

    /// Runs before each start, after the engine has written its own files.
    interface Configuration {
        Launch apply(Launch usual) throws IOException;
    }

    static void append(Path file, String lines) throws IOException {
        Files.writeString(file, lines, StandardOpenOption.APPEND);
    }

    @Override
    public String address() {
        return engine.address();
    }

    @Override
    public String healthAddress() {
        return engine.healthAddress();
    }

    @Override
    public Path log() {
        return engine.log();
    }

    @Override
    public Launch prepare() throws IOException {
        return configuration.apply(engine.prepare());
    }

    @Override
    public Health health() {
        return engine.health();
    }

    @Override
    public StopPolicy stopPolicy() {
        return engine.stopPolicy();
    }

    /// Twice the usual timeout, because several engines start at once.
    @Override
    public Duration startTimeout() {
        return engine.startTimeout().multipliedBy(2);
    }
}
