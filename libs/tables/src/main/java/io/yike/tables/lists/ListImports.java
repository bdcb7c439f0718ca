package io.yike.tables.lists;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.memory.MemoryBudget.Work;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.ListReader.Upload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs an import: [ListReader] finds the rows, and the kind of list saves them.
@AutoConfiguration
public class ListImports {

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    ListImports(JdbcClient jdbc, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.transactions = new TransactionTemplate(transactions);
    }

    /// Asks a kind's own questions, and saves its rows. It reports each with [ListFile#used] or [ListFile#skip].
    @FunctionalInterface
    public interface Saving<T> {

        T save(ListFile file, EarlierImports earlier) throws IOException;
    }

    /// Imports a file in one transaction, which a dry run rolls back. Imports of one list take turns, so a file that
    /// is sent twice adds its entries once.
    ///
    /// @param list names the records that the file is about, such as the tools of one facility
    /// @throws ProblemException if the file cannot be read, or a question needs an answer
    public <T> T run(ListLayout kind, String list, Upload upload, Saving<T> saving) {
        return explaining(() -> ListReader.read(
                kind,
                upload,
                file -> Objects.requireNonNull(transactions.execute(status -> {
                    if (upload.isDryRun()) {
                        status.setRollbackOnly();
                    } else {
                        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:name, 0))")
                                .param("name", "import " + list)
                                .query()
                                .listOfRows();
                    }
                    EarlierImports earlier = earlier(list, file.questions());
                    T report = explaining(() -> saving.save(file, earlier));
                    if (!upload.isDryRun()) {
                        earlier.save();
                    }
                    return report;
                }))));
    }

    /// Loads what earlier imports of a list said, for a kind whose rows each have their own transaction.
    public EarlierImports earlier(String list, FileQuestions questions) {
        return new EarlierImports(jdbc, list, questions);
    }

    /// Runs code that reads a file, and turns the file's refusal into the API's problem.
    public static <T> T explaining(Work<T, IOException> reading) {
        try {
            return reading.compute();
        } catch (UnreadableTable unreadable) {
            throw new ProblemException(
                    Problem.malformed("body", WireValues.wireValue(unreadable.kind()), unreadable.explanation()));
        } catch (UnclearList unclear) {
            throw new ProblemException(
                    Problem.malformed(unclear.field(), unclear.code(), String.valueOf(unclear.getMessage())));
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
    }
}
