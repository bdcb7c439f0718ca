package io.yike.benchmarks.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.yike.benchmarks.Benchmarks;
import io.yike.benchmarks.dispatch.DaySimulation.Assignment;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Tests the simulation with days that are small enough to calculate manually, and with random days.
class MealDeliveryTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    /// The courier is 3 minutes from the restaurant. The order is placed and assigned at minute 10 and ready at 12.
    /// Arrival is at 13, pickup at 15, departure at 17, arrival at the door at 22 and drop-off at 24: 14 minutes in
    /// total.
    @Test
    void scoresAnOrderByTheDataSetsRules() throws IOException {
        MealDelivery instance = instance("o1\t800\t0\t10\tr1\t12");

        DayScore score = DayScore.of(instance, List.of(new Assignment(10, 0, 0)));

        assertThat(score).isEqualTo(new DayScore(14, 14, 100, 30));
        assertThat(instance.minutes(new MealDelivery.Place(0, 0), new MealDelivery.Place(101, 0)))
                .isEqualTo(2);
    }

    /// Both orders are placed and assigned at minute 10, and ready at 12 and 18. Pickup is at 18 and departure at 20.
    /// The courier reaches the doors at 25 and 31 and drops off at 27 and 33: 17 and 23 minutes in total.
    @Test
    void scoresABundleByTheDataSetsRules() throws IOException {
        MealDelivery instance = instance("o1\t800\t0\t10\tr1\t12", "o2\t1000\t0\t10\tr1\t18");

        DayScore score = DayScore.of(instance, List.of(new Assignment(10, 0, 0), new Assignment(10, 0, 1)));

        assertThat(score).isEqualTo(new DayScore(20, 23, 100, 15));
    }

    @Test
    void rejectsAssignmentsThatBreakTheRules() throws IOException {
        MealDelivery instance =
                instance("o1\t800\t0\t10\tr1\t12", "o2\t800\t0\t10\tr1\t12", "o3\t800\t0\t115\tr1\t125");

        assertBroken(instance, "not placed", new Assignment(9, 0, 0));
        assertBroken(instance, "brought already", new Assignment(10, 0, 0), new Assignment(40, 0, 0));
        assertBroken(instance, "executing another", new Assignment(10, 0, 0), new Assignment(25, 0, 1));
        assertBroken(instance, "off duty before the pickup", new Assignment(115, 0, 2));
        assertThat(DayScore.of(instance, List.of(new Assignment(10, 0, 0), new Assignment(26, 0, 1)))
                        .deliveredPercent())
                .isBetween(66.6, 66.7);
    }

    @Test
    void everyDispatcherKeepsTheRulesAndOursIsNoSlowerThanNearestFirst() throws IOException {
        Random random = new Random(7);
        double ours = 0;
        double nearest = 0;
        for (int day = 0; day < 5; day++) {
            MealDelivery instance = randomDay(random);
            DayScore byOurs = DayScore.of(instance, DaySimulation.run(instance, YikeDispatcher.of(instance)));
            DayScore byNearest = DayScore.of(instance, DaySimulation.run(instance, new NearestFirst()));
            DayScore byFormer = DayScore.of(instance, DaySimulation.run(instance, new SingleOrderMatching()));
            assertThat(byOurs.deliveredPercent()).isGreaterThanOrEqualTo(byFormer.deliveredPercent());
            DayScore byRolling = DayScore.of(instance, DaySimulation.run(instance, new PlainRollingHorizon()));
            assertThat(byOurs.deliveredPercent()).isGreaterThanOrEqualTo(byNearest.deliveredPercent());
            assertThat(byRolling.deliveredPercent()).isPositive();
            ours += byOurs.clickToDoorMinutes();
            nearest += byNearest.clickToDoorMinutes();
        }

        assertThat(ours).isLessThan(nearest);
    }

    @Test
    void printsEachInstanceAndTheMean() throws IOException {
        instance("o1\t800\t0\t10\tr1\t12");
        StringWriter printed = new StringWriter();

        int code = run(printed, new StringWriter());

        assertThat(code).isZero();
        assertThat(printed.toString().lines())
                .hasSize(1 + 4 + 4)
                .anyMatch(line -> line.startsWith("day ") && line.contains("ours"))
                .anyMatch(line -> line.startsWith("mean of 1") && line.contains("nearest"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "o1,800,0,10,r1     | day/orders.txt:3: has 5 tab-separated cells instead of 6",
                "o1,800,zero,10,r1,12| day/orders.txt:3: y is not a number: 'zero'",
                "o1,800,0,10.5,r1,12| day/orders.txt:3: placement is not a whole minute",
                "o1,800,0,10,r9,12  | day/orders.txt:3: the order is of an unknown restaurant 'r9'",
            })
    void namesTheLineThatIsMalformed(String line, String error) throws IOException {
        instance("o1\t800\t0\t10\tr1\t12");
        Files.writeString(
                folder("day").resolve("orders.txt"),
                "order\tx\ty\tplacement_time\trestaurant\tready_time\no0\t8\t0\t1\tr1\t2\n"
                        + line.replace(',', '\t')
                        + "\n");
        StringWriter errors = new StringWriter();

        assertThat(run(new StringWriter(), errors)).isEqualTo(2);

        assertThat(errors.toString().lines()).singleElement().asString().contains(error);
    }

    private int run(StringWriter printed, StringWriter errors) {
        return new CommandLine(new MealDeliveryBench())
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(errors, true))
                .setExecutionExceptionHandler(Benchmarks::handleFailure)
                .execute(folder.toString());
    }

    private static void assertBroken(MealDelivery instance, String rule, Assignment... log) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DayScore.of(instance, List.of(log)))
                .withMessageContaining(rule);
    }

    /// Writes an instance with a speed of 100 m per minute, a restaurant at x = 300, and a courier at x = 0 whose shift
    /// is from minute 0 to 120.
    private MealDelivery instance(String... orders) throws IOException {
        write("couriers.txt", "courier\tx\ty\ton_time\toff_time", "c1\t0\t0\t0\t120");
        write("restaurants.txt", "restaurant\tx\ty", "r1\t300\t0");
        Files.writeString(
                folder("day").resolve("orders.txt"),
                "order\tx\ty\tplacement_time\trestaurant\tready_time\n" + String.join("\n", orders) + "\n");
        return MealDelivery.read(folder("day"));
    }

    private MealDelivery randomDay(Random random) throws IOException {
        StringBuilder orders = new StringBuilder("order\tx\ty\tplacement_time\trestaurant\tready_time");
        for (int order = 0; order < 120; order++) {
            int placed = random.nextInt(300);
            orders.append("\no%d\t%d\t%d\t%d\tr%d\t%d"
                    .formatted(
                            order,
                            random.nextInt(3000),
                            random.nextInt(3000),
                            placed,
                            random.nextInt(8),
                            placed + 5 + random.nextInt(20)));
        }
        StringBuilder couriers = new StringBuilder("courier\tx\ty\ton_time\toff_time");
        for (int courier = 0; courier < 18; courier++) {
            couriers.append("\nc%d\t%d\t%d\t%d\t%d"
                    .formatted(courier, random.nextInt(3000), random.nextInt(3000), courier % 3 * 20, 420));
        }
        StringBuilder restaurants = new StringBuilder("restaurant\tx\ty");
        for (int restaurant = 0; restaurant < 8; restaurant++) {
            restaurants.append("\nr%d\t%d\t%d".formatted(restaurant, random.nextInt(3000), random.nextInt(3000)));
        }
        write("couriers.txt", couriers.toString());
        write("restaurants.txt", restaurants.toString());
        write("orders.txt", orders.toString());
        return MealDelivery.read(folder("day"));
    }

    private void write(String file, String... lines) throws IOException {
        Files.writeString(folder("day").resolve(file), String.join("\n", lines) + "\n");
        Files.writeString(
                folder("day").resolve("instance_parameters.txt"),
                "meters_per_minute\tpickup service minutes\tdropoff service minutes\ttarget click-to-door\t"
                        + "maximum click-to-door\tpay per order\tguaranteed pay per hour\n100\t4\t4\t40\t90\t10\t15\n");
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name));
    }
}
