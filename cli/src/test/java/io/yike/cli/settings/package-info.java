@NullMarked
package io.yike.cli.settings;

import org.jspecify.annotations.NullMarked;
