package io.yike.booking.imports;

import io.yike.booking.facilities.domain.Facility;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import java.io.IOException;

/// A kind of list that a facility imports: its fields, its words and its saving. [ImportList] does the rest.
public interface ListKind extends ListLayout {

    /// The name in the request's path, such as `tools`.
    String name();

    /// Asks this kind's questions, and saves the rows. It must report each row with [ListFile#used] or
    /// [ListFile#skip]. It runs in a transaction that holds the facility's inventory lock, and that a dry run rolls
    /// back.
    ImportCounts save(Facility facility, ListFile file, EarlierImports earlier) throws IOException;
}
