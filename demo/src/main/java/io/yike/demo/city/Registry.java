package io.yike.demo.city;

import io.yike.cli.ClientCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Stores the demo city's state between runs: ids by name, and client secrets, which the API returns only once.
public final class Registry {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String FILE = "city.json";

    private final Path folder;
    private final Path file;
    private final Contents contents;

    private Registry(Path folder, Contents contents) {
        this.folder = folder;
        this.file = folder.resolve(FILE);
        this.contents = contents;
    }

    /// Loads the registry from the folder, or returns an empty one.
    static Registry in(Path folder, long seed) {
        var file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return new Registry(folder, Contents.empty(seed));
        }
        var contents = JSON.readValue(file.toFile(), Contents.class);
        if (contents.seed() != seed) {
            throw new IllegalStateException("the city in " + folder + " was generated from seed " + contents.seed()
                    + ": use --seed " + contents.seed() + ", or choose another folder with --data");
        }
        return new Registry(folder, contents);
    }

    /// An empty registry in the same folder.
    Registry emptied() {
        return new Registry(folder, Contents.empty(contents.seed()));
    }

    public synchronized Optional<UUID> id(String name) {
        return Optional.ofNullable(contents.ids().get(name));
    }

    /// The id of something that was created earlier. Fails if there is none.
    public UUID getId(String name) {
        return id(name).orElseThrow(() -> new IllegalStateException(name + " was not created"));
    }

    public synchronized void put(String name, UUID id) {
        contents.ids().put(name, id);
    }

    public synchronized @Nullable ClientCredentials client(String name) {
        var client = contents.clients().get(name);
        return client == null ? null : new ClientCredentials(client.id(), client.secret());
    }

    public ClientCredentials getClient(String name) {
        var client = client(name);
        if (client == null) {
            throw new IllegalStateException("client " + name + " was not created");
        }
        return client;
    }

    public synchronized void put(String name, ClientCredentials client) {
        contents.clients().put(name, new Client(client.clientId(), client.clientSecret()));
    }

    public synchronized boolean done(String step) {
        return contents.done().contains(step);
    }

    public synchronized void markDone(String step) {
        contents.done().add(step);
    }

    /// Runs a step unless an earlier start has finished it.
    public void once(String step, Runnable work) {
        if (!done(step)) {
            work.run();
            markDone(step);
            save();
        }
    }

    /// Writes the file atomically. Only its owner can read it.
    public synchronized void save() {
        try {
            Files.createDirectories(folder);
            var attributes = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
            var draft = Files.createTempFile(folder, "city", ".json", attributes);
            Files.write(draft, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(contents));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private record Contents(long seed, Map<String, UUID> ids, Map<String, Client> clients, Set<String> done) {
        static Contents empty(long seed) {
            return new Contents(seed, new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        }
    }

    private record Client(String id, String secret) {
        @Override
        public String toString() {
            return "Client[" + id + "]";
        }
    }
}
