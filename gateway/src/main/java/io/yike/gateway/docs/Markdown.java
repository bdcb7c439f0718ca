package io.yike.gateway.docs;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/// Parses the manual's Markdown, and reads the resulting tree.
final class Markdown {

    static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    /// The two characters around a space that Chinese does not want. Between Chinese and Latin letters, the space
    /// stays.
    private static final Pattern WITHOUT_SPACE =
            Pattern.compile("[，。；：、！？（）].|.[，。；：、！？（）]|\\p{IsHan}[\\p{IsHan}“”]|[“”]\\p{IsHan}");

    private Markdown() {}

    static Node parse(String markdown) {
        Node document = PARSER.parse(markdown);
        all(document, Node.class).toList().forEach(Markdown::removeSpaceInChinese);
        return document;
    }

    /// A browser shows a line break of the source as a space. Markdown also needs a space after `**…。**`.
    private static void removeSpaceInChinese(Node node) {
        if (node instanceof SoftLineBreak && node.getNext() != null && joins(node, lines(node.getNext()))) {
            node.unlink();
        } else if (node instanceof Text text
                && text.getPrevious() instanceof StrongEmphasis
                && joins(text, text.getLiteral().stripLeading())) {
            text.setLiteral(text.getLiteral().stripLeading());
        }
    }

    /// Whether a text follows what comes before the node without a space.
    private static boolean joins(Node node, String after) {
        Node previous = node.getPrevious();
        String before = previous == null
                ? ""
                : previous instanceof StrongEmphasis ? joinChildren(previous, "") : lines(previous);
        return !before.isEmpty()
                && !after.isEmpty()
                && WITHOUT_SPACE
                        .matcher(before.substring(before.length() - 1) + after.charAt(0))
                        .matches();
    }

    static Stream<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
    }

    /// Returns the node and its descendants of a type, in reading order.
    static <T extends Node> Stream<T> all(Node node, Class<T> type) {
        return Stream.concat(
                Stream.of(node).filter(type::isInstance).map(type::cast),
                children(node).flatMap(child -> all(child, type)));
    }

    /// Returns plain text on one line. Bold text names a button, and is quoted as in the Chinese manual.
    static String text(Node node) {
        return lines(node).replace('\n', ' ').strip();
    }

    private static String lines(Node node) {
        return switch (node) {
            case Text text -> text.getLiteral();
            case Code code -> code.getLiteral();
            case FencedCodeBlock code -> code.getLiteral();
            case SoftLineBreak _, HardLineBreak _ -> "\n";
            case StrongEmphasis _ -> "“" + joinChildren(node, "") + "”";
            case TableRow _ -> joinChildren(node, " · ");
            default -> joinChildren(node, "");
        };
    }

    private static String joinChildren(Node parent, String separator) {
        return children(parent).map(Markdown::lines).collect(Collectors.joining(separator));
    }
}
