@NullMarked
package io.yike.cli.commands;

import org.jspecify.annotations.NullMarked;
