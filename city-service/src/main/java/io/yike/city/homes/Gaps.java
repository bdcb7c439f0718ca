package io.yike.city.homes;

import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// Ranks the gaps of a category. It takes the circle with the most people out of reach, removes them, and repeats.
public final class Gaps {

    public static final int RADIUS_METRES = 270;
    public static final int MAX_GAPS = 50;

    /// Homes in a square of this size join a gap together, so the work grows with the area and not with its density.
    private static final double SQUARE_METRES = 40;

    /// A gap with fewer people than this share of the largest one is not listed.
    private static final double MIN_SHARE = 0.02;

    private Gaps() {}

    /// Returns the largest gaps, most people first.
    ///
    /// @param people the people of each place who reach no outlet
    public static List<HomeGroup> find(List<Coordinate> places, long[] people) {
        List<HomeGroup> squares = HomeGroup.bySquare(places, people, SQUARE_METRES);
        Squares<Integer> index = new Squares<>(
                IntStream.range(0, squares.size()).boxed().toList(),
                square -> squares.get(square).centre(),
                RADIUS_METRES);
        long[] inCircle = new long[squares.size()];
        squares.forEach(square -> add(square, 1, index, inCircle));

        List<HomeGroup> gaps = new ArrayList<>();
        BitSet taken = new BitSet();
        while (gaps.size() < MAX_GAPS && !squares.isEmpty()) {
            int best = 0;
            for (int square = 1; square < inCircle.length; square++) {
                best = inCircle[square] > inCircle[best] ? square : best;
            }
            List<Integer> members = index.near(squares.get(best).centre(), RADIUS_METRES).stream()
                    .filter(square -> !taken.get(square))
                    .toList();
            if (members.isEmpty()
                    || (!gaps.isEmpty()
                            && inCircle[best] < MIN_SHARE * gaps.getFirst().people())) {
                break;
            }
            List<Integer> homes = new ArrayList<>();
            for (int member : members) {
                taken.set(member);
                homes.addAll(squares.get(member).homes());
                add(squares.get(member), -1, index, inCircle);
            }
            gaps.add(HomeGroup.of(homes, places, people));
        }
        return gaps;
    }

    /// Adds a square's people to the circles that contain it, or with the sign −1 removes them.
    private static void add(HomeGroup square, int sign, Squares<Integer> index, long[] inCircle) {
        index.visit(square.centre(), RADIUS_METRES, circle -> inCircle[circle] += sign * square.people());
    }
}
