package io.yike.drills.check;

import io.yike.cli.invariants.InvariantCheck.Harm;

/// An invariant within one database.
///
/// @param number the number that is printed with it; related invariants share one
/// @param harm the kind of damage that a violation means
/// @param statement the invariant in one sentence
/// @param service the service whose database is queried
/// @param countQuery SQL that counts the checked rows
/// @param violations SQL with one text column, and one row per violation
record Rule(int number, Harm harm, String statement, String service, String countQuery, String violations) {}
