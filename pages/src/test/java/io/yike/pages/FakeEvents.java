package io.yike.pages;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Fakes `GET /v1/events`. Unless a test stubs it, there are no events.
final class FakeEvents {

    private FakeEvents() {}

    /// Returns the contract's example of a type such as `order.placed.v1`, with a new ID.
    static ObjectNode event(String type) {
        Path example = Path.of("..", "contracts", "events", type + ".example.json");
        ObjectNode event = (ObjectNode) JsonMapper.shared().readTree(example);
        event.retain("specversion", "type", "source", "subject", "sequence", "time", "datacontenttype", "data");
        return event.put("id", UUID.randomUUID().toString());
    }

    /// Waits as a long poll does, and then returns a page with these events.
    static Map<String, Object> after(Duration wait, ObjectNode... events) {
        LockSupport.parkNanos(wait.toNanos());
        return page(List.of(events));
    }

    static Map<String, Object> page(List<ObjectNode> events) {
        return Map.of("items", events, "nextCursor", "next");
    }
}
