package io.yike.cli.engine;

/// The two accounts of a broker that a stack starts. The services' account may do everything. The fleet bridges'
/// account may only publish to the telemetry exchange.
public record BrokerAccounts(String password, String bridgePassword) {

    static final String OWNER = "yike";
    static final String BRIDGE = "yike-bridge";

    /// The exchange's name in `contracts/telemetry.asyncapi.yaml`.
    public static final String TELEMETRY = "yike.events.telemetry";

    AmqpAddress owner(String address, boolean quorumQueues) {
        return new AmqpAddress(address, OWNER, password, quorumQueues);
    }

    AmqpAddress bridge(String address, boolean quorumQueues) {
        return new AmqpAddress(address, BRIDGE, bridgePassword, quorumQueues);
    }

    /// Leaves out the passwords.
    @Override
    public String toString() {
        return "BrokerAccounts[" + OWNER + ", " + BRIDGE + "]";
    }
}
