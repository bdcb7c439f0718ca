@NullMarked
package io.yike.cli.oneprocess;

import org.jspecify.annotations.NullMarked;
