/// `yike backup` and `yike restore`: a whole city in one file.
///
/// A backup holds rows, not PostgreSQL's files, so it needs no superuser and no tool of PostgreSQL. A restore
/// builds each schema from the migrations that the database had, and the services apply newer ones at their start.
@NullMarked
package io.yike.cli.backup;

import org.jspecify.annotations.NullMarked;
