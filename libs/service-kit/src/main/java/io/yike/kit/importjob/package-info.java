/// Lets a client follow a long import, and find its end after a lost connection.
@NullMarked
package io.yike.kit.importjob;

import org.jspecify.annotations.NullMarked;
