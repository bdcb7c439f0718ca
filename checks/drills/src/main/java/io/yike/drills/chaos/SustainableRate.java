package io.yike.drills.chaos;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// Estimates the orders per second that a machine sustains while processes are killed and restarted on it.
///
/// Measured on two CPUs that ran everything, with C1: 0.65 s of CPU for an order from its request to its delivery
/// (1,000 statements, 40 published events, 25 requests, and their clients), 9 s for the start of a service, and 0.4
/// CPUs for eight idle services.
final class SustainableRate {

    private static final double CPU_SECONDS_PER_ORDER = 0.65;
    private static final double CPU_SECONDS_PER_START = 9;
    private static final double IDLE_CPUS = 0.4;

    /// The default rate uses only this share of the estimate, to leave CPU for other work.
    private static final double SAFE_SHARE = 0.5;

    /// The same for a paced run, whose restarts slow down when the orders do.
    private static final double PACED_SAFE_SHARE = 0.6;

    private static final double LEAST_RATE = 0.3;

    private SustainableRate() {}

    static double ordersPerSecond(int processors, int instances, long kills, Duration time) {
        double restartCpus = kills * CPU_SECONDS_PER_START / time.toMillis() * 1000;
        // Orders placed during the broker's outage are processed afterwards, so only the remaining time counts.
        double shareWithBroker = 1 - (double) FaultPlan.brokerOutage(time).toMillis() / time.toMillis();
        return Math.max(0, processors - IDLE_CPUS * instances - restartCpus) * shareWithBroker / CPU_SECONDS_PER_ORDER;
    }

    /// The estimate for a paced run, in which each quota of orders pays for one start.
    static double pacedOrdersPerSecond(int processors, int instances) {
        return Math.max(0, processors - IDLE_CPUS * instances)
                / (CPU_SECONDS_PER_ORDER + CPU_SECONDS_PER_START / FaultPacer.MAX_QUOTA);
    }

    /// The requested rate. Without one, [ChaosRun#USUAL_RATE], or less if the machine cannot sustain that.
    static double rate(int processors, ChaosRun.Options options, long kills) {
        double share = options.isPaced() ? PACED_SAFE_SHARE : SAFE_SHARE;
        double safe = Math.floor(sustained(processors, options, kills) * share * 10) / 10;
        return options.ordersPerSecond().orElse(Math.clamp(safe, LEAST_RATE, ChaosRun.USUAL_RATE));
    }

    /// A warning if the requested rate exceeds the estimate, or if the default rate had to be lowered.
    static Optional<String> warning(int processors, ChaosRun.Options options, long kills) {
        double sustained = sustained(processors, options, kills);
        double rate = rate(processors, options, kills);
        if (options.ordersPerSecond().isPresent()) {
            return rate <= sustained
                    ? Optional.empty()
                    : Optional.of(String.format(
                            Locale.ROOT,
                            "%d CPUs sustain about %.1f orders/s with these kills: of %.1f orders/s not all will "
                                    + "have ended a minute later; lower --rate",
                            processors,
                            sustained,
                            rate));
        }
        return rate >= ChaosRun.USUAL_RATE
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "%d CPUs sustain about %.1f orders/s with these kills: %.1f orders/s are placed, not the "
                                + "usual %.0f; set --rate for more",
                        processors,
                        sustained,
                        rate,
                        ChaosRun.USUAL_RATE));
    }

    private static double sustained(int processors, ChaosRun.Options options, long kills) {
        return options.isPaced()
                ? pacedOrdersPerSecond(processors, options.instances())
                : ordersPerSecond(processors, options.instances(), kills, options.time());
    }
}
