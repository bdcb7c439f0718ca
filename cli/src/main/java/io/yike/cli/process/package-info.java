/// Starts operating-system processes, finds them again, checks their health and stops them.
@NullMarked
package io.yike.cli.process;

import org.jspecify.annotations.NullMarked;
