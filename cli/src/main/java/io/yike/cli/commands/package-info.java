/// The `yike` command and its subcommands.
@NullMarked
package io.yike.cli.commands;

import org.jspecify.annotations.NullMarked;
