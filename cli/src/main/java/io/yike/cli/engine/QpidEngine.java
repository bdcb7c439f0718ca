package io.yike.cli.engine;

import io.yike.cli.process.Health;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Apache Qpid Broker-J from the class path, in its own JVM. It is the broker on a machine without RabbitMQ.
public record QpidEngine(Path folder, Path log, int port, BrokerAccounts accounts) implements Part {

    private static final long LARGEST_HEAP_MEBIBYTES = 320;

    @Override
    public String name() {
        return "qpid";
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public String healthAddress() {
        return "tcp:" + port;
    }

    public AmqpAddress amqp() {
        return accounts.owner(address(), false);
    }

    /// The address and login for a fleet bridge.
    public AmqpAddress bridge() {
        return accounts.bridge(address(), false);
    }

    @Override
    public Launch prepare() throws IOException {
        Folders.createPrivate(folder);
        var flags = new ArrayList<>(JvmOptions.server(LARGEST_HEAP_MEBIBYTES));
        flags.add("-XX:TieredStopAtLevel=1");
        flags.add("-Dderby.stream.error.file=" + folder.resolve("derby.log"));
        var command = JavaProgram.onOwnClassPath(
                "io.yike.cli.engine.QpidBroker", flags, List.of(Integer.toString(port), folder.toString()));
        var environment =
                Map.of(QpidBroker.PASSWORD, accounts.password(), QpidBroker.BRIDGE_PASSWORD, accounts.bridgePassword());
        return new Launch(command, environment, folder, log);
    }

    @Override
    public Health health() {
        return amqp().health();
    }

    /// Leaves out the password.
    @Override
    public String toString() {
        return "QpidEngine[" + address() + "]";
    }
}
