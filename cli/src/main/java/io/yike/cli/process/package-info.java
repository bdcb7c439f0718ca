/// Starts operating-system processes, finds them again, checks their health and stops them.
@NullMarked
package io.yike.local.process;

import org.jspecify.annotations.NullMarked;
