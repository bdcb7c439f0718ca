package io.yike.demo.cli;

import io.yike.cli.commands.Console;
import io.yike.cli.stack.DataFolder;
import io.yike.demo.StackAddresses;
import java.io.IOException;
import java.util.Map;

/// Checks the invariants at the end of `yike up --exit`. [java.util.ServiceLoader] finds the implementation.
public interface InvariantChecker extends AutoCloseable {

    /// Prepares to observe a stack that has not started yet.
    ///
    /// @param environment the stack's environment
    /// @return that environment, plus the variables that make the stack export what is checked
    Map<String, String> watch(Map<String, String> environment) throws IOException;

    /// Runs the checks and prints the results.
    ///
    /// @param hasShownAnOrder false if no order was placed, so that there are no metrics or traces to check
    /// @return whether all invariants held
    boolean check(StackAddresses addresses, DataFolder data, boolean hasShownAnOrder, Console console)
            throws IOException;

    @Override
    void close();
}
