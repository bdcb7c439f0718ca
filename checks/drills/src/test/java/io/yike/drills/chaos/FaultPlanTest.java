package io.yike.drills.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.drills.chaos.FaultPlan.Pair;
import io.yike.drills.chaos.FaultPlan.Planned;
import io.yike.drills.chaos.FaultPlan.Targets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultPlanTest {

    private static final Duration LONG = Duration.ofMinutes(20);

    @Test
    void isTheSameForTheSameSeed() {
        assertThat(longRun(7, 1)).isEqualTo(longRun(7, 1)).isNotEqualTo(longRun(8, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void killsEachPartOnceInARoundAndOrderServiceTwice(int round) {
        assertThat(killed(FaultPlan.round(options(1, LONG), targets(2), round)))
                .containsExactlyInAnyOrder(
                        "order-service",
                        "order-service",
                        "store-service",
                        "dispatch-service",
                        "identity-service",
                        "gateway",
                        "postgresql",
                        "redis",
                        "rabbitmq");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void killsTheServicesOfTheMainJobFirst(long seed) {
        assertThat(killed(FaultPlan.round(options(seed, LONG), targets(2), 0)))
                .startsWith("order-service", "store-service", "dispatch-service", "order-service");
    }

    @Test
    void givesOnlyConnectionFaultsATimeInAPacedRun() {
        assertThat(FaultPlan.of(options(1, Duration.ofMinutes(2)), targets(1)).faults())
                .extracting(Planned::fault)
                .isNotEmpty()
                .hasOnlyElementsOfType(Fault.Break.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void killsEverythingOnceInAMinute(long seed) {
        var plan = FaultPlan.of(options(seed, Duration.ofMinutes(1)), targets(1));

        assertThat(killed(plan.faults().stream().map(Planned::fault).toList()))
                .containsExactlyInAnyOrder(
                        "order-service",
                        "store-service",
                        "dispatch-service",
                        "identity-service",
                        "gateway",
                        "postgresql",
                        "redis",
                        "rabbitmq");
        assertThat(plan.faults()).allMatch(planned -> planned.after().compareTo(Duration.ofSeconds(57)) <= 0);
    }

    @Test
    void sortsTheFaultsByTime() {
        var faults = FaultPlan.of(options(3, LONG), targets(2)).faults();

        assertThat(faults).isSortedAccordingTo((a, b) -> a.after().compareTo(b.after()));
    }

    @Test
    void usesEveryConnectionFaultAndEveryMoment() {
        var faults = longRun(3, 1);

        assertThat(faults)
                .filteredOn(Fault.Break.class::isInstance)
                .extracting(fault -> ((Fault.Break) fault).damage())
                .contains(ConnectionFault.values());
        assertThat(faults)
                .filteredOn(Fault.Kill.class::isInstance)
                .extracting(fault -> ((Fault.Kill) fault).moment())
                .contains(Moment.values());
        assertThat(faults).hasAtLeastOneElementOfType(Fault.Stop.class);
    }

    @Test
    void waitsForNoMomentThatItsConnectionsCannotShow() {
        assertThat(longRun(3, 1))
                .filteredOn(
                        fault -> fault instanceof Fault.Kill kill && kill.part().equals("gateway"))
                .extracting(fault -> ((Fault.Kill) fault).moment())
                .isNotEmpty()
                .containsAnyOf(Moment.ANY, Moment.ANSWERED)
                .doesNotContain(Moment.COMMITTED, Moment.CONFIRMED, Moment.ACKNOWLEDGED);
    }

    @Test
    void plansABrokerOutageOfMinutesAndEmptiesRedis() {
        assertThat(longRun(3, 1))
                .filteredOn(Fault.Outage.class::isInstance)
                .containsExactly(
                        new Fault.Outage("broker", false, Duration.ofMinutes(2)),
                        new Fault.Outage("redis", true, Duration.ofSeconds(45)));
    }

    @Test
    void limitsTheBrokerOutageSoThatTheBacklogCanDrain() {
        assertThat(FaultPlan.brokerOutage(Duration.ofMinutes(1))).isEqualTo(Duration.ofMillis(7_500));
        assertThat(FaultPlan.brokerOutage(Duration.ofMinutes(5))).isEqualTo(Duration.ofMinutes(1));
        assertThat(FaultPlan.brokerOutage(LONG)).isEqualTo(Duration.ofMinutes(2));
    }

    @Test
    void stopsOneOfTwoInstancesPermanently() {
        assertThat(longRun(3, 1)).doesNotHaveAnyElementsOfTypes(Fault.Retire.class);
        var faults = longRun(3, 2);
        assertThat(faults)
                .filteredOn(Fault.Retire.class::isInstance)
                .extracting(fault -> ((Fault.Retire) fault).part())
                .singleElement()
                .satisfies(part -> {
                    assertThat(part).endsWith("-2");
                    assertThat(faults)
                            .noneMatch(fault -> fault instanceof Fault.Kill kill
                                    && kill.part().equals(part));
                });
    }

    /// The faults of a paced run with ten rounds.
    private static List<Fault> longRun(long seed, int instances) {
        var options = options(seed, LONG);
        var targets = targets(instances);
        return Stream.concat(
                        FaultPlan.of(options, targets).faults().stream().map(Planned::fault),
                        IntStream.range(0, 10)
                                .boxed()
                                .flatMap(round -> FaultPlan.round(options, targets, round).stream()))
                .toList();
    }

    private static ChaosRun.Options options(long seed, Duration time) {
        return new ChaosRun.Options(time, seed, OptionalDouble.empty(), 1);
    }

    /// The service or engine of each kill or stop.
    private static List<String> killed(List<Fault> faults) {
        return faults.stream()
                .filter(fault -> fault instanceof Fault.Kill || fault instanceof Fault.Stop)
                .map(fault -> fault instanceof Fault.Kill kill ? kill.part() : ((Fault.Stop) fault).part())
                .map(part -> part.replaceFirst("-2$", ""))
                .toList();
    }

    private static Targets targets(int instances) {
        var services = new TreeMap<String, List<String>>();
        var connections = new ArrayList<Pair>();
        for (var service :
                List.of("order-service", "store-service", "dispatch-service", "identity-service", "gateway")) {
            services.put(service, instances == 1 ? List.of(service) : List.of(service, service + "-2"));
            for (var instance : services.get(service)) {
                connections.add(new Pair(service.equals("gateway") ? Links.CLIENTS : "gateway", instance));
                if (!service.equals("gateway")) {
                    connections.add(new Pair(instance, "postgresql"));
                }
                if (!service.equals("gateway") && !service.equals("identity-service")) {
                    connections.add(new Pair(instance, "broker"));
                }
                if (service.equals("order-service")) {
                    connections.add(new Pair(instance, "payment-provider"));
                }
            }
        }
        return new Targets(services, List.of("postgresql", "redis", "rabbitmq"), connections);
    }
}
