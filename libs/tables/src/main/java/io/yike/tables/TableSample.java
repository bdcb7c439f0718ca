package io.yike.tables;

import java.util.List;

/// The first rows of a text file or a sheet.
///
/// @param sheet the sheet's position among those with a table, from 0
/// @param name the sheet's name; empty for a text file
/// @param headings the header's cells, which are empty if the table has no header
/// @param rows the readable rows, without fields and with long cells cut
public record TableSample(int sheet, String name, List<String> headings, List<TableRow> rows) {}
