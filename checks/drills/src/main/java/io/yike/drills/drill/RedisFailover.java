package io.yike.drills.drill;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
        name = "redis-failover",
        description = "Kills the Redis primary while people log in. Sentinel replaces it.",
        footer = {
            "",
            "The services use a Redis primary, two replicas and three Sentinels. Confirmed",
            "sessions and couriers' positions must survive, and no order may fail. Logins",
            "that fail during the failover are counted, but do not fail the drill."
        })
final class RedisFailover extends Drill {

    /// dispatch-service's sorted set of couriers, by the time of their last position.
    private static final String POSITION_TIMES = "yike:dispatch:times";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int LOGINS = 4;

    @Override
    void run(DrillRun run) throws Exception {
        var redis = new RedisSentinels(run);
        run.start(redis);
        // Stops the stack's own Redis, so that a service that ignores the Sentinels fails.
        run.stack().retire("redis");
        run.await("the Sentinels have found each other and the replicas", TIMEOUT, redis::canFailOver);
        try (var logins =
                new BrowserLogins(run.addresses().gateway(), run.city().players())) {
            run.startLoad();
            logins.start();
            run.awaitOrders(5);
            run.await("people have logged in", TIMEOUT, () -> logins.sessions().size() >= LOGINS);

            // Idle couriers report rarely, so there may be no recent position yet.
            Instant since = run.now().minusSeconds(20);
            run.await(
                    "a courier has reported a position",
                    TIMEOUT,
                    () -> !positions(redis, since).isEmpty());

            String former = redis.primary();
            var before = positions(redis, since);
            // Gives the positions time to replicate. Only session writes wait for the replicas, so the
            // latest position could otherwise be lost.
            run.sleep(Duration.ofSeconds(1));
            run.note("killing the Redis primary");
            redis.kill(former);
            int earlier = logins.sessions().size();
            run.await(
                    "Sentinel has promoted a replica",
                    TIMEOUT,
                    () -> !redis.primary().equals(former));
            var promoted = run.now();
            run.note("Sentinel has promoted a replica");

            checkPositions(run, redis, before, promoted);
            run.await("people log in again", TIMEOUT, () -> logins.sessions().size() >= earlier + LOGINS);
            run.awaitOrders(10);
            checkSessions(run, logins, earlier);
            run.requireNoFailedOrder();
            run.requireDeliverySince(promoted);
        }
    }

    private static void checkPositions(DrillRun run, RedisSentinels redis, Map<String, Long> before, Instant promoted)
            throws Exception {
        var after = positions(redis, Instant.EPOCH);
        long keptPositionCount = before.entrySet().stream()
                .filter(position -> after.getOrDefault(position.getKey(), 0L) >= position.getValue())
                .count();
        run.goal(
                "The new primary has each courier's position",
                keptPositionCount > 0 && keptPositionCount == before.size(),
                keptPositionCount + " of " + before.size());
        run.awaitGoal(
                "New positions reach the new primary",
                promoted,
                () -> !positions(redis, promoted).isEmpty());
    }

    private static void checkSessions(DrillRun run, BrowserLogins logins, int earlier) throws Exception {
        int lost = logins.countLostSessions(run);
        run.goal(
                "No session is lost",
                lost == 0,
                "%s lost of %s, %s of them from before the failure; %s logins failed meanwhile"
                        .formatted(lost, logins.sessions().size(), earlier, logins.failed()));
    }

    /// The time of each courier's position in the primary, in milliseconds, from `since` on.
    private static Map<String, Long> positions(RedisSentinels redis, Instant since) throws IOException {
        List<String> reply = redis.call(
                redis.primary(),
                "ZRANGEBYSCORE",
                POSITION_TIMES,
                Long.toString(since.toEpochMilli()),
                "+inf",
                "WITHSCORES");
        var times = new HashMap<String, Long>();
        for (int index = 0; index < reply.size(); index += 2) {
            times.put(reply.get(index), (long) Double.parseDouble(reply.get(index + 1)));
        }
        return times;
    }
}
