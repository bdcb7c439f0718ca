package io.yike.city.homes;

import java.util.List;

/// A square that stands for its homes on a map that is zoomed far out.
///
/// @param homes the indexes of the homes
public record HomeCell(Outline outline, List<Integer> homes) {

    private static final double MIN_METRES = 50;

    /// Combines homes into the smallest squares of which there are at most `maxCells`.
    ///
    /// @param shown the indexes of the homes to combine
    public static List<HomeCell> of(List<Home> homes, List<Integer> shown, int maxCells) {
        for (double metres = MIN_METRES; ; metres *= Math.sqrt(2)) {
            Squares<Integer> squares =
                    new Squares<>(shown, home -> homes.get(home).centre(), metres);
            if (squares.groups().size() <= maxCells) {
                return squares.groups().stream()
                        .map(group -> new HomeCell(
                                Outline.of(
                                        squares.box(homes.get(group.getFirst()).centre())),
                                group))
                        .toList();
            }
        }
    }
}
