/// The command that prints a service's current tables.
@NullMarked
package io.yike.drills.schema;

import org.jspecify.annotations.NullMarked;
