package io.yike.tables.lists;

import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.importjob.ImportJobs;
import io.yike.kit.importjob.ImportProgress;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.wire.WireValues;
import io.yike.memory.MemoryBudget.Work;
import io.yike.tables.ReadOptions;
import io.yike.tables.UnreadableTable;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs every import. A controller [receives][#receive] the upload, and the kind of list then [saves][#run] its rows.
@AutoConfiguration
public class ListImports {

    private static final LongComputation THREADS = new LongComputation("list-import");
    private static final int LONGEST_KEY = 128;

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final ImportJobs jobs;
    private final CityFacts city;
    private final CurrentCaller caller;
    private final HttpServletRequest request;

    ListImports(
            JdbcClient jdbc,
            PlatformTransactionManager transactions,
            ImportJobs jobs,
            CityFacts city,
            CurrentCaller caller,
            HttpServletRequest request) {
        this.jdbc = jdbc;
        this.transactions = new TransactionTemplate(transactions);
        this.jobs = jobs;
        this.city = city;
        this.caller = caller;
        this.request = request;
    }

    /// Imports an upload, and returns the response.
    @FunctionalInterface
    public interface Importing<T> {

        ResponseEntity<T> respond(Upload upload) throws IOException;
    }

    /// Asks a kind's own questions, and saves its rows. It reports each with [ListFile#used] or [ListFile#skip].
    @FunctionalInterface
    public interface Saving<T> {

        T save(ListFile file, EarlierImports earlier) throws IOException;
    }

    /// Runs the current request's import on a thread of its own, and as a [job][ImportJobs] if the request has a key.
    /// Each query parameter answers the question of its name.
    ///
    /// @throws ProblemException if the file cannot be read, or a question needs an answer
    public <T> ResponseEntity<T> receive(Resource body, Importing<T> importing) {
        return receive(body, THREADS, importing);
    }

    /// Like [#receive(Resource, Importing)], for a kind with a limit of threads of its own.
    public <T> ResponseEntity<T> receive(Resource body, LongComputation threads, Importing<T> importing) {
        Map<String, String> answers = new TreeMap<>();
        request.getParameterMap().forEach((name, values) -> answers.put(name, values[0]));
        answers.values().removeIf(String::isEmpty);
        Upload upload = new Upload(
                explaining(body::getFilePath),
                ReadOptions.in(city.country())
                        .choosing(answers.get("columns"), answers.get("decimalMark"), answers.get("encoding")),
                answers,
                // This reads the value as the controller's parameter does, for which `1` is true too.
                Boolean.TRUE.equals(
                        DefaultConversionService.getSharedInstance().convert(answers.get("trial"), Boolean.class)),
                caller.get().subject(),
                new ImportProgress());
        Supplier<ResponseEntity<T>> work = () -> threads.run(() -> explaining(() -> importing.respond(upload)));
        String key = request.getHeader("Idempotency-Key");
        return key == null || key.length() > LONGEST_KEY
                ? work.get()
                : jobs.run(caller.get(), key, upload.progress(), work);
    }

    /// Saves a file in one transaction, which a dry run rolls back. Imports of one list take turns, so a file that
    /// is sent twice adds its entries once.
    ///
    /// @param list names the records that the file is about, such as the tools of one facility
    public <T> T run(ListLayout kind, String list, Upload upload, Saving<T> saving) {
        return explaining(() -> {
            try (ListFile file = ListFile.open(kind, upload)) {
                return Objects.requireNonNull(transactions.execute(status -> {
                    if (upload.isDryRun()) {
                        status.setRollbackOnly();
                    }
                    return explaining(() -> save(file, list, saving));
                }));
            }
        });
    }

    private <T> T save(ListFile file, String list, Saving<T> saving) throws IOException {
        StatementTimeout.lift(jdbc);
        if (!file.isDryRun()) {
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:name, 0))")
                    .param("name", "import " + list)
                    .query()
                    .listOfRows();
        }
        EarlierImports earlier = earlier(list, file.questions()).loadAll();
        T report = saving.save(file, earlier);
        file.requireUsedRows();
        if (!file.isDryRun()) {
            earlier.save();
        }
        return report;
    }

    /// Opens what earlier imports of a list said, for a kind that saves its rows in several transactions.
    public EarlierImports earlier(String list, FileQuestions questions) {
        return new EarlierImports(jdbc, list, questions);
    }

    private static <T> T explaining(Work<T, IOException> reading) {
        try {
            return reading.compute();
        } catch (UnreadableTable unreadable) {
            throw new UnclearList(
                    "body", WireValues.wireValue(unreadable.kind()), String.valueOf(unreadable.getMessage()));
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
    }
}
