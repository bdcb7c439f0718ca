/// The `yike` command and its subcommands.
@NullMarked
package io.yike.local.cli;

import org.jspecify.annotations.NullMarked;
