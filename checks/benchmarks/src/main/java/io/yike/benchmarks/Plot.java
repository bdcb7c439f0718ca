package io.yike.benchmarks;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// An SVG chart of cost against input size. Both axes are logarithmic, so a cost that grows linearly is parallel to the
/// dashed reference line.
///
/// @param sizes the label of the horizontal axis
/// @param costs the label of the vertical axis, with its unit
public record Plot(String sizes, String costs, List<Line> lines) {

    private static final int WIDTH = 640;
    private static final int HEIGHT = 360;
    private static final int LEFT = 64;
    private static final int RIGHT = 150;
    private static final int TOP = 28;
    private static final int BOTTOM = 44;

    /// The minimum vertical distance between the labels of two lines.
    private static final int LABEL_SPACING = 16;

    private static final List<String> COLOURS = List.of("#0f766e", "#b45309", "#6d28d9", "#be123c", "#4d7c0f");

    /// The measurements of one implementation. The first line of a plot is Yike's.
    public record Line(String name, List<Point> points) {

        public Line {
            points = List.copyOf(points);
            if (points.isEmpty() || points.stream().anyMatch(point -> point.size() <= 0 || point.cost() <= 0)) {
                throw new IllegalArgumentException(name + " needs points, all above 0");
            }
        }
    }

    public record Point(double size, double cost) {}

    public Plot {
        lines = List.copyOf(lines);
    }

    /// Creates a plot from the points of each line by name, with Yike's line first.
    public static Plot of(String sizes, String costs, Map<String, List<Point>> lines) {
        return new Plot(
                sizes,
                costs,
                lines.entrySet().stream()
                        .map(line -> new Line(line.getKey(), line.getValue()))
                        .toList());
    }

    public void write(Path file) throws IOException {
        Files.writeString(file, svg());
    }

    String svg() {
        Axis xAxis = new Axis(range(Point::size, Math::min), range(Point::size, Math::max), LEFT, WIDTH - RIGHT);
        Axis yAxis = new Axis(range(Point::cost, Math::min), range(Point::cost, Math::max), HEIGHT - BOTTOM, TOP);
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="system-ui, sans-serif" font-size="12">
                <style>
                text { fill: #1f2937 } .grid { stroke: #d1d5db } .linear { stroke: #6b7280; stroke-dasharray: 4 4 } path { fill: none; stroke-width: 2 }
                @media (prefers-color-scheme: dark) { text { fill: #e5e7eb } .grid { stroke: #374151 } }
                </style>
                """.formatted(WIDTH, HEIGHT));
        for (double tick : xAxis.ticks()) {
            svg.append(line("grid", xAxis.at(tick), HEIGHT - BOTTOM, xAxis.at(tick), TOP));
            svg.append(text(xAxis.at(tick), HEIGHT - BOTTOM + 18, "middle", number(tick)));
        }
        for (double tick : yAxis.ticks()) {
            svg.append(line("grid", LEFT, yAxis.at(tick), WIDTH - RIGHT, yAxis.at(tick)));
            svg.append(text(LEFT - 8, yAxis.at(tick) + 4, "end", number(tick)));
        }
        svg.append(text(WIDTH - RIGHT, HEIGHT - 8, "end", sizes));
        svg.append(text(8, 16, "start", costs));
        svg.append(linearReference(xAxis, yAxis));
        double[] labelYs = labelPositions(yAxis);
        for (int i = 0; i < lines.size(); i++) {
            svg.append(draw(lines.get(i), COLOURS.get(i % COLOURS.size()), labelYs[i], xAxis, yAxis));
        }
        return svg.append("</svg>\n").toString();
    }

    private double range(ToDoubleFunction<Point> figure, DoubleBinaryOperator reducer) {
        return lines.stream()
                .flatMap(line -> line.points().stream())
                .mapToDouble(figure)
                .reduce(reducer)
                .orElseThrow();
    }

    /// Draws the dashed line of linear growth from Yike's first point to the edge of the chart.
    private String linearReference(Axis xAxis, Axis yAxis) {
        Point first = lines.getFirst().points().getFirst();
        double factor = Math.min(xAxis.max() / first.size(), yAxis.max() / first.cost());
        return line(
                "linear",
                xAxis.at(first.size()),
                yAxis.at(first.cost()),
                xAxis.at(first.size() * factor),
                yAxis.at(first.cost() * factor));
    }

    /// Returns the y position of each line's label: at the line's end, moved down if labels would overlap.
    private double[] labelPositions(Axis yAxis) {
        double[] heights = lines.stream()
                .mapToDouble(line -> yAxis.at(line.points().getLast().cost()))
                .toArray();
        double nextFreeY = TOP;
        for (int line : IntStream.range(0, heights.length)
                .boxed()
                .sorted((one, other) -> Double.compare(heights[one], heights[other]))
                .toList()) {
            heights[line] = Math.max(heights[line], nextFreeY);
            nextFreeY = heights[line] + LABEL_SPACING;
        }
        return heights;
    }

    private static String draw(Line line, String colour, double labelY, Axis xAxis, Axis yAxis) {
        StringBuilder path = new StringBuilder();
        StringBuilder dots = new StringBuilder();
        for (Point point : line.points()) {
            double x = xAxis.at(point.size());
            double y = yAxis.at(point.cost());
            path.append(String.format(Locale.ROOT, "%s%.1f %.1f", path.isEmpty() ? "M" : "L", x, y));
            dots.append(String.format(
                    Locale.ROOT,
                    "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\" fill=\"%s\"><title>%s: %s</title></circle>%n",
                    x,
                    y,
                    colour,
                    number(point.size()),
                    number(point.cost())));
        }
        double end = xAxis.at(line.points().getLast().size());
        return "<path stroke=\"%s\" d=\"%s\"/>%n%s".formatted(colour, path, dots)
                + text(end + 8, labelY + 4, "start", line.name());
    }

    private static String line(String kind, double x1, double y1, double x2, double y2) {
        return String.format(
                Locale.ROOT,
                "<line class=\"%s\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>%n",
                kind,
                x1,
                y1,
                x2,
                y2);
    }

    private static String text(double x, double y, String anchor, String text) {
        String plain = text.replace("&", "&amp;").replace("<", "&lt;");
        return String.format(
                Locale.ROOT, "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>%n", x, y, anchor, plain);
    }

    private static String number(double value) {
        return value >= 10
                ? String.format(Locale.ROOT, "%,.0f", value)
                : new BigDecimal(value, new MathContext(2)).stripTrailingZeros().toPlainString();
    }

    /// @param from the pixel position of the smallest value
    /// @param to the pixel position of the largest value
    private record Axis(double min, double max, double from, double to) {

        Axis(double min, double max, double from, double to) {
            this.min = Math.pow(10, Math.floor(Math.log10(min)));
            this.max = Math.max(this.min * 10, Math.pow(10, Math.ceil(Math.log10(max))));
            this.from = from;
            this.to = to;
        }

        double at(double value) {
            return from + (to - from) * Math.log(value / min) / Math.log(max / min);
        }

        List<Double> ticks() {
            int decades = (int) Math.round(Math.log10(max / min));
            return IntStream.rangeClosed(0, decades)
                    .mapToObj(decade -> min * Math.pow(10, decade))
                    .toList();
        }
    }
}
