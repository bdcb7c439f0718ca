/// JDBC helpers for null checks, `java.time` and mapping rows to records.
@NullMarked
package io.yike.kit.jdbc;

import org.jspecify.annotations.NullMarked;
