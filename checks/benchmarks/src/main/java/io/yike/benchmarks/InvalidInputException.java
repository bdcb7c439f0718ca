package io.yike.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// An input file or directory is missing or invalid. The one-line message gives the path, the line and the reason.
public final class InvalidInputException extends IOException {

    private static final long serialVersionUID = 1;

    public InvalidInputException(Path file, String why) {
        super(file + ": " + why);
    }

    /// @param line the line number, starting at 1
    public InvalidInputException(Path file, int line, String why) {
        super(file + ":" + line + ": " + why);
    }

    /// Reads the file's lines. Throws this exception if the file is missing, unreadable or empty.
    public static List<String> lines(Path file) throws IOException {
        return text(file).lines().toList();
    }

    /// Reads the file's text. Throws this exception if the file is missing, unreadable or empty.
    public static String text(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new InvalidInputException(file, "is a directory, not a file");
        }
        String text;
        try {
            text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (NoSuchFileException _) {
            throw new InvalidInputException(file, "there is no such file");
        } catch (IOException e) {
            throw new InvalidInputException(
                    file, "cannot be read (" + e.getClass().getSimpleName() + ")");
        }
        if (text.isBlank()) {
            throw new InvalidInputException(file, "is empty");
        }
        return text;
    }

    /// Returns the path after checking that it is an existing directory.
    public static Path directory(Path directory) throws InvalidInputException {
        if (!Files.exists(directory)) {
            throw new InvalidInputException(directory, "there is no such directory");
        }
        if (!Files.isDirectory(directory)) {
            throw new InvalidInputException(directory, "is a file, not a directory");
        }
        return directory;
    }
}
