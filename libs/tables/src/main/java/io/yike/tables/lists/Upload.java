package io.yike.tables.lists;

import io.yike.kit.importjob.ImportProgress;
import io.yike.tables.ReadOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;

/// An uploaded file, and how to read it.
///
/// @param answers by the name of the request's parameter
/// @param actor the subject of the caller who imports
public record Upload(
        Path path,
        ReadOptions options,
        Map<String, String> answers,
        boolean isDryRun,
        String actor,
        ImportProgress progress) {

    /// Creates an upload whose progress no client follows.
    public Upload(Path path, ReadOptions options, Map<String, String> answers, boolean isDryRun) {
        this(path, options, answers, isDryRun, "", new ImportProgress());
    }

    public Upload with(ReadOptions changed) {
        return new Upload(path, changed, answers, isDryRun, actor, progress);
    }

    public Upload withAnswers(Map<String, String> further) {
        Map<String, String> all = new TreeMap<>(answers);
        all.putAll(further);
        return new Upload(path, options, all, isDryRun, actor, progress);
    }

    /// Returns the SHA-256 hash of the file and these parameters, which identifies an idempotent request.
    public String hash(String parameters) throws IOException {
        MessageDigest digest = DigestUtils.updateDigest(DigestUtils.getSha256Digest(), path);
        return HexFormat.of().formatHex(digest.digest(parameters.getBytes(StandardCharsets.UTF_8)));
    }
}
