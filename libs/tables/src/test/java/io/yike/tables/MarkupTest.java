package io.yike.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The text formats that POS systems save as `.xls`.
class MarkupTest {

    private static final Columns GOODS =
            new Columns(Map.of("sku", List.of("条码"), "name", List.of("品名"), "price", List.of("售价")));
    private static final Columns FORM =
            new Columns(Map.of("name", List.of("品名")), List.of(new Columns.KeywordRule("street", List.of("街道"))));
    private static final String SPREADSHEET = """

            <?xml version="1.0"?><?mso-application progid="Excel.Sheet"?>
            <Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"
              xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
            <Styles><Style ss:ID="a"/><Style ss:ID="code"><NumberFormat ss:Format="00000"/></Style></Styles>
            <Worksheet ss:Name="旧"><Table><Row><Cell><Data>品名</Data></Cell><Cell><Data>街道</Data></Cell></Row></Table>
              <WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>
            <Worksheet ss:Name="新"><Table>
              <Row><Cell><Data>品名</Data></Cell><Cell><Data>街道</Data></Cell><Cell><Data>条码</Data></Cell></Row>
              <Row ss:Index="4">
                <Cell><Data ss:Type="String">M&M &amp; co</Data><Comment><ss:Data>note</ss:Data></Comment></Cell>
                <Cell ss:MergeDown="1"><Data ss:Type="String">望江</Data></Cell>
                <Cell ss:StyleID="code"><Data ss:Type="Number">56</Data></Cell></Row>
              <Row><Cell><Data ss:Type="Boolean">1</Data></Cell>
                <Cell ss:Index="3" ss:Formula="=R1C1"><Data ss:Type="Number">3.4999999999999996</Data></Cell></Row>
            </Table></Worksheet></Workbook>""";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @Test
    void readsAPageWithOmittedTagsAndSeveralTables() throws IOException {
        save("""
                <meta charset=utf-8><style>td { color: red }</style><script>"<tr><td>no"</script>
                <TABLE><TR><TD colspan=3>商品资料</TABLE>
                <table><thead><tr><th>条码<th>品名<th>售价</table>
                <table><tr><td>&nbsp;00056<td><b>P&atilde;o</b><br>de  forma<td>2.50<td>extra
                <!-- <tr><td>no -->
                <tr><td>="0692"<td>M&M's &#22823;<td></table>""");

        assertThat(rows(GOODS)).containsExactly("3 00056|Pão de forma|2.50|extra", "4 0692|M&M's 大");
    }

    @Test
    void readsATableInsideALayoutTable() throws IOException {
        save("<table><tr><td><table><tr><td>条码<td>品名<tr><td>1<td>牛奶</table></table>");

        assertThat(rows(GOODS)).containsExactly("2 1|牛奶");
    }

    @Test
    void readsTheExactNumbersThatExcelSaves() throws IOException {
        save("""
                <html xmlns:x="urn:schemas-microsoft-com:office:excel"><table><tr><td>条码<td>售价
                <tr><td x:num="6901234567892">6.90123E+12<td x:num>3.5
                <tr><td x:num="56">00056<td x:num="1234.5">1,234.50</table>""");

        assertThat(rows(GOODS)).containsExactly("2 6901234567892|3.5", "3 00056|1234.5");
    }

    @Test
    void mergedCellsKeepTheOthersInTheirColumns() throws IOException {
        save("""
                <table><tr><td>街道<td>品名<td>售价
                <tr><td rowspan=2>望江<td>甲<td>1
                <tr><td>乙<td>2
                <tr><td colspan=2 rowspan=9>丙<td>3</table>
                <table><tr><td>月湖<td>丁<td>4</table>""");

        assertThat(rows(GOODS)).containsExactly("2 望江|甲|1", "3 |乙|2", "4 丙||3", "5 月湖|丁|4");
        assertThat(rows(FORM)).contains("3 望江|乙|2", "5 月湖|丁|4");
    }

    @ParameterizedTest
    @CsvSource({
        "GBK, gb2312, 老坛酸菜面",
        "GBK, utf-8, 老坛酸菜面 农夫山泉矿泉水 可口可乐",
        "UTF-8, gb2312, 老坛酸菜面",
        "UTF-16, unicode, 老坛酸菜面",
        "windows-1251, windows-1251, Молоко",
        "windows-1252, unknown, Pão"
    })
    void detectsTheEncoding(Charset written, String named, String name) throws IOException {
        Files.writeString(
                file(),
                "<meta content='text/html; charset=%s'><table><tr><td>name<tr><td>%s".formatted(named, name),
                written);

        assertThat(XlsTest.rows(file(), GOODS, ReadOptions.in("PT"))).containsExactly("2 " + name);
    }

    @Test
    void readsAnXmlSpreadsheet() throws IOException {
        save(SPREADSHEET);

        assertThat(rows(GOODS)).containsExactly("4 M&M & co|望江|00056", "5 true||3.5");
        assertThat(rows(FORM)).endsWith("5 true|望江|3.5");
    }

    @Test
    void refusesMarkupWithoutACompleteTable() throws IOException {
        assertUnreadable(Kind.WEB_PAGE, "<html><p>Please log in");
        assertUnreadable(Kind.DAMAGED_WORKBOOK, SPREADSHEET.substring(0, SPREADSHEET.length() - 100));
    }

    @Test
    void limitsWhatItKeepsButNotTheNumberOfRows() throws IOException {
        save("<table><tr><td>条码<td>品名" + ("<tr><td>1<td>" + "x".repeat(100)).repeat(20_000));
        assertThat(rows(GOODS)).hasSize(20_000);

        assertUnreadable(Kind.TOO_LARGE, "<table><tr><td>" + "x".repeat(3_000_000));
        assertUnreadable(Kind.TOO_LARGE, "<table><tr>" + "<td>".repeat(60_000));
        assertUnreadable(Kind.TOO_LARGE, "<div>".repeat(200) + "<table><tr><td>1");
        assertUnreadable(
                Kind.TOO_LARGE,
                IntStream.range(0, 2_000)
                        .mapToObj(i -> "<a" + i + "></a" + i + ">")
                        .collect(Collectors.joining()));
    }

    private Path file() {
        return folder.resolve("items.xls");
    }

    private void save(String text) throws IOException {
        Files.writeString(file(), text);
    }

    private void assertUnreadable(Kind kind, String text) throws IOException {
        save(text);
        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(() -> rows(GOODS))
                .satisfies(unreadable -> assertThat(unreadable.kind()).isEqualTo(kind));
    }

    private List<String> rows(Columns columns) throws IOException {
        return XlsTest.rows(file(), columns, ReadOptions.in("CN"));
    }
}
