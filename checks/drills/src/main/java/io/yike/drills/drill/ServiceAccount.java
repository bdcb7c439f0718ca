package io.yike.drills.drill;

import io.yike.cli.process.SystemProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;

/// Runs commands as a service manager would: as a user without a home or privileges, in an empty environment with
/// `LANG=C`. Only root can change the user.
final class ServiceAccount {

    private static final int NOBODY = 65534;

    private ServiceAccount() {}

    static boolean isAnotherUser() {
        return SystemProperty.get("user.name").equals("root");
    }

    /// The arguments to put before a command.
    static List<String> prefix() {
        var prefix = new ArrayList<String>();
        if (isAnotherUser()) {
            prefix.addAll(
                    List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups", "--no-new-privs"));
        }
        prefix.addAll(List.of("env", "-i", "LANG=C"));
        String java = SystemProperty.get("java.home");
        // The launcher finds a JDK in this folder by itself.
        if (!java.startsWith("/usr/lib/jvm/")) {
            prefix.add("JAVA_HOME=" + java);
        }
        return prefix;
    }

    /// Makes the account the owner of a file or folder.
    static Path own(Path path) throws IOException {
        return isAnotherUser() ? Files.setAttribute(path, "unix:uid", NOBODY) : path;
    }

    /// Lets the account pass through a folder, without listing it.
    static void allowThrough(Path folder) throws IOException {
        if (isAnotherUser()) {
            var permissions = Files.getPosixFilePermissions(folder);
            permissions.add(PosixFilePermission.OTHERS_EXECUTE);
            Files.setPosixFilePermissions(folder, permissions);
        }
    }
}
