package io.yike.drills.drill;

import io.yike.cli.stack.Layout;
import io.yike.demo.stack.StackOverrides;
import io.yike.drills.drill.RabbitCluster.Queue;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "broker-node",
        description = "Kills the leader of order-service's queue, one of three RabbitMQ nodes.",
        footer = {
            "",
            "The drill first checks that all three nodes hold every durable queue. No order",
            "may fail, one must be delivered, and every event must arrive."
        })
final class BrokerNode extends Drill {

    private static final String ORDER_QUEUE = "yike.events.order-service";

    @Override
    void run(DrillRun run) throws Exception {
        var cluster = new RabbitCluster(run);
        cluster.start();
        run.start(Layout.QUICK, cluster.variables(), StackOverrides.NONE);
        List<Queue> queues = cluster.queues();
        var unreplicated = queues.stream()
                .filter(queue -> queue.members() < 3)
                .map(Queue::name)
                .toList();
        run.goal(
                "Every durable queue has a copy on each node",
                unreplicated.isEmpty(),
                unreplicated.isEmpty() ? queues.size() + " queues" : "not " + String.join(", ", unreplicated));
        String leader = queues.stream()
                .filter(queue -> queue.name().equals(ORDER_QUEUE))
                .map(Queue::leader)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the cluster has no queue " + ORDER_QUEUE));
        long led =
                queues.stream().filter(queue -> queue.leader().equals(leader)).count();
        run.startLoad();
        run.awaitOrders(10);

        run.note("killing %s, the leader of %d of %d queues".formatted(leader, led, queues.size()));
        cluster.kill(leader);
        var killed = run.now();

        run.awaitOrders(15);
        run.requireNoFailedOrder();
        run.requireDeliverySince(killed);
    }
}
