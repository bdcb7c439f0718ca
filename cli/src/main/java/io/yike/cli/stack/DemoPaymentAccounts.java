package io.yike.cli.stack;

import java.io.IOException;
import java.util.Map;

/// Lets `yike try-payment` use the simulated providers of a running demo. The demo module implements it, and
/// [java.util.ServiceLoader] finds it.
public interface DemoPaymentAccounts {

    /// The environment variables with which order-service reaches the simulators.
    ///
    /// @param environment this process's environment variables
    /// @throws StartFailed if no demo runs on the folder
    Map<String, String> variables(DataFolder data, Map<String, String> environment) throws IOException, StartFailed;
}
