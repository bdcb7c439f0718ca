package io.yike.demo.stack;

import io.yike.cli.process.HealthProbe;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.DemoPaymentAccounts;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.net.URI;
import java.util.Map;

/// The accounts at a running demo's simulators, for `yike try-payment`.
public final class SimulatedAccounts implements DemoPaymentAccounts {

    @Override
    public Map<String, String> variables(DataFolder data, Map<String, String> environment)
            throws IOException, StartFailed {
        Secrets secrets = data.secrets();
        var simulators = new PaymentProviderPart(
                data.of("payments"),
                data.log("payment-provider"),
                addressOf(data, "payment-provider").getPort(),
                secrets.get("payment-provider"),
                "",
                new HealthProbe());
        return new DemoVariables(simulators, data, secrets, addressOf(data, "gateway|services"), environment)
                .of(Service.ORDER, uri -> uri);
    }

    private static URI addressOf(DataFolder data, String names) throws IOException, StartFailed {
        return data.findRunning(names)
                .orElseThrow(() -> new StartFailed("the demo is not running; start it first with `yike up`"));
    }
}
