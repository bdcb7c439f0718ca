package io.yike.local.cli;

import io.yike.local.StackAddresses;
import java.io.IOException;

/// A command of the user's that is run against the open city, for example the tests of a program that uses the
/// platform.
///
/// @param line for the shell
record GivenCommand(String line) {

    /// Shows what it says.
    ///
    /// @return whether it ended well
    boolean run(StackAddresses addresses, Console console) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", line).redirectErrorStream(true);
        builder.environment().put("YIKE_URL", addresses.gateway().toString());
        builder.environment().put("YIKE_CLIENT_ID", addresses.platform().clientId());
        builder.environment().put("YIKE_CLIENT_SECRET", addresses.platform().clientSecret());
        console.line(line + ":");
        var process = builder.start();
        try (var said = process.inputReader()) {
            said.lines().forEach(each -> console.line("  " + each));
            var code = process.waitFor();
            console.line("  %s the command exited with code %d".formatted(code == 0 ? "✓" : "✗", code));
            return code == 0;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            process.destroy();
        }
    }
}
