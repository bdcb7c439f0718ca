/// The settings file of a real city: its keys, their validation, and the defaults that `yike init` writes.
@NullMarked
package io.yike.cli.settings;

import org.jspecify.annotations.NullMarked;
