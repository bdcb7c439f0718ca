@NullMarked
package io.yike.cli.backup;

import org.jspecify.annotations.NullMarked;
