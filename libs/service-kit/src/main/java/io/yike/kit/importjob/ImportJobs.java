package io.yike.kit.importjob;

import io.yike.contracts.operations.api.ImportJobsApi;
import io.yike.contracts.operations.model.ImportJobJson;
import io.yike.contracts.operations.model.ImportJobJson.StateEnum;
import io.yike.kit.jdbc.Row;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Records the progress of running imports once a second, and returns it to the client that started them. Times are
/// the database's, because another instance may answer.
@RestController
public class ImportJobs implements ImportJobsApi {

    private static final Logger LOG = LoggerFactory.getLogger(ImportJobs.class);

    /// An unfinished job without a sign of life for this long has died with its process.
    private static final String IS_ALIVE = "import_job.seen_at > now() - interval '20 seconds'";

    private static final String OF_KEY = " WHERE client = :client AND key = :key";

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentCaller caller;

    public ImportJobs(JdbcClient jdbc, JsonMapper json, CurrentCaller caller) {
        this.jdbc = jdbc;
        this.json = json;
        this.caller = caller;
    }

    /// Runs an import, outside a transaction, as the importer's job with this key. A refused import leaves no job.
    public <T> ResponseEntity<T> run(
            Caller importer, String key, ImportProgress progress, Supplier<ResponseEntity<T>> work) {
        Map<String, String> job = Map.of("client", importer.keyScope(), "key", key);
        if (!begin(job)) {
            return work.get();
        }
        CountDownLatch end = new CountDownLatch(1);
        Thread.ofVirtual().name("import-progress").start(() -> report(job, progress, end));
        ResponseEntity<T> response;
        try {
            response = work.get();
        } catch (RuntimeException refusal) {
            jdbc.sql("DELETE FROM import_job" + OF_KEY).params(job).update();
            throw refusal;
        } finally {
            end.countDown();
        }
        // Only the response's lists and objects can hold personal data.
        ObjectNode summary = json.<ObjectNode>valueToTree(response.getBody()).removeIf(JsonNode::isContainer);
        jdbc.sql("UPDATE import_job SET summary = :summary, seen_at = now()" + OF_KEY)
                .params(job)
                .param("summary", summary.toString())
                .update();
        return response;
    }

    /// Returns false if the job is running already, because the request is a retry.
    private boolean begin(Map<String, String> job) {
        jdbc.sql("DELETE FROM import_job WHERE seen_at < now() - interval '1 day'")
                .update();
        return jdbc.sql("""
                        INSERT INTO import_job (client, key) VALUES (:client, :key)
                        ON CONFLICT (client, key) DO UPDATE SET done = 0, total = 0, summary = NULL, seen_at = now()
                        WHERE import_job.summary IS NOT NULL OR NOT\s""" + IS_ALIVE).params(job).update() > 0;
    }

    private void report(Map<String, String> job, ImportProgress progress, CountDownLatch end) {
        try {
            while (!end.await(1, TimeUnit.SECONDS)) {
                try {
                    jdbc.sql("UPDATE import_job SET done = :done, total = :total, seen_at = now()" + OF_KEY)
                            .params(job)
                            .param("done", progress.done.get())
                            .param("total", progress.total.get())
                            .update();
                } catch (DataAccessException unavailable) {
                    LOG.warn("Saving the progress of an import failed; retrying in a second", unavailable);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public ResponseEntity<ImportJobJson> getImportJob(String key, String service) {
        return ResponseEntity.ok(jdbc.sql("SELECT *, " + IS_ALIVE + " AS is_alive FROM import_job" + OF_KEY)
                .param("client", caller.get().keyScope())
                .param("key", key)
                .query(Row.to(this::job))
                .optional()
                .orElseThrow(() -> new ProblemException(Problem.notFound())));
    }

    private ImportJobJson job(Row row) throws SQLException {
        Optional<String> summary = row.findText("summary");
        StateEnum unfinished = row.flag("is_alive") ? StateEnum.RUNNING : StateEnum.STOPPED;
        return new ImportJobJson(
                        summary.isPresent() ? StateEnum.FINISHED : unfinished, row.number("done"), row.number("total"))
                .summary(json.readValue(summary.orElse("{}"), new TypeReference<Map<String, Object>>() {}));
    }
}
