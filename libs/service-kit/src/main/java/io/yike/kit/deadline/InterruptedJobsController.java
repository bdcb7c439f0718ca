package io.yike.kit.deadline;

import io.yike.contracts.operations.api.InterruptedJobsApi;
import io.yike.contracts.operations.model.InterruptedJobJson;
import io.yike.contracts.operations.model.InterruptedJobListJson;
import io.yike.kit.jdbc.Row;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.time.Clock;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

/// Shows an operator the background jobs that were running when a process ended.
@RestController
public class InterruptedJobsController implements InterruptedJobsApi {

    private final String serviceName;
    private final UnfinishedRuns runs;
    private final CurrentCaller caller;

    public InterruptedJobsController(String serviceName, JdbcClient jdbc, Clock clock, CurrentCaller caller) {
        this.serviceName = serviceName;
        this.runs = new UnfinishedRuns(jdbc, clock);
        this.caller = caller;
    }

    @Override
    public ResponseEntity<InterruptedJobListJson> listInterruptedJobs(String service) {
        requireOperatorOf(service);
        return ResponseEntity.ok(new InterruptedJobListJson(runs.list().stream()
                .map(job -> new InterruptedJobJson(service, job.kind(), job.interruptions(), Row.utc(job.aliveAt()))
                        .retryAt(job.isWaiting() ? Row.utc(job.retryAt()) : null))
                .toList()));
    }

    @Override
    public ResponseEntity<Void> retryInterruptedJob(String service, String kind) {
        requireOperatorOf(service);
        runs.retryNow(kind);
        return ResponseEntity.noContent().build();
    }

    private void requireOperatorOf(String service) {
        caller.get().require(Role.OPERATOR);
        if (!service.equals(serviceName)) {
            throw new ProblemException(Problem.notFound());
        }
    }
}
