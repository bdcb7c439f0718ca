package io.yike.cli.commands;

import java.util.concurrent.Callable;

/// A subcommand of `yike` that another module provides. [java.util.ServiceLoader] finds it.
public interface AddedCommand extends Callable<Integer> {}
