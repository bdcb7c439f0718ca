package io.yike.demo.cli;

import io.yike.cli.commands.Console;
import io.yike.demo.StackAddresses;
import java.io.IOException;

/// The shell command of `--run`, which runs against the open demo city. An example is the test suite of an integration.
///
/// @param line the command line for the shell
record UserCommand(String line) {

    /// Runs the command and prints its output.
    ///
    /// @return whether its exit code was 0
    boolean run(StackAddresses addresses, Console console) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", line).redirectErrorStream(true);
        builder.environment().put("YIKE_URL", addresses.gateway().toString());
        builder.environment().put("YIKE_CLIENT_ID", addresses.platform().clientId());
        builder.environment().put("YIKE_CLIENT_SECRET", addresses.platform().clientSecret());
        console.line(line + ":");
        var process = builder.start();
        try (var output = process.inputReader()) {
            output.lines().forEach(each -> console.line("  " + each));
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
