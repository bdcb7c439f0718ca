package io.yike.kit.testing;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.trace.RequestIds;
import io.yike.openapi.Contract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Checks that the SQL statements of one list operation do not grow with its rows. It reads the list with at least
/// [#SEVERAL] rows, and no statement may run that often.
final class ListCheck {

    static final int SEVERAL = 3;

    private final ApiClient api;
    private final String operationId;
    private final List<Supplier<OwnersCall>> calls = new ArrayList<>();
    private boolean mayBeShort;
    private boolean hasSeenStatements;

    ListCheck(ApiClient api, String operationId) {
        this.api = api;
        this.operationId = operationId;
    }

    /// Whether the operation reads a list, according to its name, its `limit` or its `items`.
    static boolean appliesTo(Contract.Operation operation) {
        return operation.method().equals("GET")
                && (operation.id().startsWith("list")
                        || operation.responseFields().has("items")
                        || operation.parameters().stream()
                                .anyMatch(each -> each.path("name").asString().equals("limit")));
    }

    void add(Supplier<OwnersCall> call) {
        calls.add(call);
    }

    void allowFewRows() {
        mayBeShort = true;
    }

    boolean hasSeenStatements() {
        return hasSeenStatements;
    }

    void run() {
        int mostRows = calls.stream().mapToInt(this::readWhileItGrows).max().orElse(0);
        if (!mayBeShort) {
            assertThat(mostRows)
                    .as("the most rows of %s; add a call with withRows, or a reason with hasFewRows", operationId)
                    .isGreaterThanOrEqualTo(SEVERAL);
        }
    }

    /// Most suppliers add a row each time.
    private int readWhileItGrows(Supplier<OwnersCall> call) {
        int before = 0;
        int rows = read(call.get());
        while (before < rows && rows < SEVERAL) {
            before = rows;
            rows = read(call.get());
        }
        return rows;
    }

    /// Returns the number of rows.
    private int read(OwnersCall call) {
        assertThat(api.contract().find(call.method(), call.pathOnly()).map(Contract.Operation::id))
                .as("the operation that %s calls", call)
                .contains(operationId);
        String requestId = UUID.randomUUID().toString();
        RequestStatements.watch(requestId);
        ApiResponse response = call.sentBy(api.as(call.owner()).withHeader(RequestIds.HEADER, requestId));
        List<String> statements = RequestStatements.take(requestId);
        hasSeenStatements |= !statements.isEmpty();
        assertThat(response.status()).as("%s: %s", call, response.body()).isEqualTo(200);
        int rows = rows(response.json());
        Map<String, Long> repeated = statements.stream().collect(groupingBy(sql -> sql, TreeMap::new, counting()));
        repeated.values().removeIf(runs -> runs < SEVERAL);
        assertThat(repeated)
                .as(
                        "the statements that %s repeats for %d rows, as %s",
                        call, rows, call.owner().roles())
                .isEmpty();
        return rows;
    }

    private static int rows(JsonNode list) {
        return list.has("items") ? list.path("items").size() : longestArray(list);
    }

    private static int longestArray(JsonNode node) {
        return node.valueStream().mapToInt(ListCheck::longestArray).reduce(node.isArray() ? node.size() : 0, Math::max);
    }
}
