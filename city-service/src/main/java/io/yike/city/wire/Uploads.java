package io.yike.city.wire;

import io.yike.kit.compute.LongComputation;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.places.DatumChoice;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.springframework.core.io.Resource;

/// Reads uploaded files.
public final class Uploads {

    /// Runs a whole import, with its transaction.
    public static final LongComputation IMPORTS = new LongComputation("city-import");

    private Uploads() {}

    @FunctionalInterface
    public interface FileParser<T> {

        T read(Path file) throws IOException;
    }

    /// Parses an upload. An unreadable table results in 400 `malformed_request`.
    public static <T> T read(Resource body, FileParser<T> parser) {
        try {
            return parser.read(body.getFilePath());
        } catch (UnreadableTable unreadable) {
            var cause = new FieldProblem("body", WireValues.wireValue(unreadable.kind()), unreadable.explanation());
            throw new ProblemException(
                    new Problem(400, "malformed_request", "The request is malformed", null, List.of(cause), null));
        } catch (UnclearList unclear) {
            throw new ProblemException(Problem.malformed(unclear.field(), unclear.code(), unclear.getMessage()));
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        } catch (DatumChoice.DatumMissing missing) {
            throw Refusals.malformed("datum", "required", "wgs84, gcj02 or bd09");
        } catch (DatumChoice.DatumConflict conflict) {
            throw new ProblemException(Problem.unprocessable(
                    "datum_conflict",
                    "The file names another coordinate system",
                    new FieldProblem(
                            "datum",
                            "datum_conflict",
                            "the file names " + conflict.named().name().toLowerCase(Locale.ROOT))));
        }
    }

    /// Returns the SHA-256 hash of an upload, which identifies the file in an idempotent request.
    public static String hash(Resource body) {
        try (InputStream content = body.getInputStream()) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            content.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
