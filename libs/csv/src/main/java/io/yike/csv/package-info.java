/// The writer of all CSV files of the services and the command line.
@NullMarked
package io.yike.csv;

import org.jspecify.annotations.NullMarked;
