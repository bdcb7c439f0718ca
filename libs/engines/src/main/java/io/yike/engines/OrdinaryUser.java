package io.yike.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs PostgreSQL as an ordinary user, because it refuses to run as root.
///
/// In its own user namespace, the process sees itself as the user `nobody`, and its files still belong to root. Where
/// namespaces are forbidden, the process really becomes `nobody`, owns its data folder, and keeps the one capability
/// that lets it reach that folder inside root's home.
public sealed interface OrdinaryUser {

    /// The arguments to put before PostgreSQL's command.
    List<String> prefix();

    /// Makes PostgreSQL's user the owner of the folder.
    default void takeOwnership(Path folder) throws IOException {}

    static OrdinaryUser find() throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return new CurrentUser();
        }
        for (var method : List.of(new Namespace(), new Nobody())) {
            if (works(method)) {
                return method;
            }
        }
        throw new IOException("PostgreSQL does not run as root, and neither unshare nor setpriv may change the user"
                + " here: run the command as an ordinary user");
    }

    private static boolean works(OrdinaryUser method) {
        if (Executables.find(method.prefix().getFirst()).isEmpty()) {
            return false;
        }
        var command = new ArrayList<>(method.prefix());
        command.addAll(List.of("id", "-u"));
        try {
            return !Executables.run(command).equals("0");
        } catch (IOException notAllowed) {
            return false;
        }
    }

    record CurrentUser() implements OrdinaryUser {
        @Override
        public List<String> prefix() {
            return List.of();
        }
    }

    record Namespace() implements OrdinaryUser {
        @Override
        public List<String> prefix() {
            return List.of("unshare", "-U");
        }

        @Override
        public void takeOwnership(Path folder) throws IOException {
            own(folder, 0);
        }
    }

    record Nobody() implements OrdinaryUser {

        private static final int NOBODY = 65534;

        @Override
        public List<String> prefix() {
            return List.of(
                    "setpriv",
                    "--reuid=" + NOBODY,
                    "--regid=" + NOBODY,
                    "--clear-groups",
                    // PostgreSQL checks its own files with access(), which otherwise ignores the capability.
                    "--securebits=+no_setuid_fixup",
                    "--inh-caps=+dac_override",
                    "--ambient-caps=+dac_override");
        }

        @Override
        public void takeOwnership(Path folder) throws IOException {
            own(folder, NOBODY);
        }
    }

    private static void own(Path folder, int user) throws IOException {
        if (Files.getAttribute(folder, "unix:uid").equals(user)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : (Iterable<Path>) files::iterator) {
                Files.setAttribute(file, "unix:uid", user, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }
}
