/// `./yike drill`: rehearses a failure or an upgrade under a city's load, and checks that nothing is lost.
///
/// [DrillCommand] lists the drills. Each [Drill] is a script against a [DrillRun], which starts the platform, places
/// orders and checks the invariants. [DrillReport] is the outcome.
@NullMarked
package io.yike.drills.drill;

import org.jspecify.annotations.NullMarked;
