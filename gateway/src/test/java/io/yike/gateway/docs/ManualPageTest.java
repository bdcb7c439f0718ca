package io.yike.gateway.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ManualPageTest {

    @Test
    void rendersTablesAndGivesHeadingsTheAnchorsOfGitHub() {
        String html = ManualPage.of("integrate/orders.md", """
                # Orders & more

                ## Rotate the `secret`, delete it

                | field | meaning |
                |---|---|
                | `a` | b |
                """).html();

        assertThat(html)
                .startsWith("<h1 id=\"orders--more\">Orders &amp; more")
                .contains("<h2 id=\"rotate-the-secret-delete-it\">", "<td><code>a</code></td>");
    }

    @Test
    void keepsLinksWithinTheManualAndDropsThoseIntoTheSourceCode() {
        String html = ManualPage.of("zh/integrate/api.md", """
                # 接口

                [a](../../cli.md#up) [b](../../../sdk/README.md) [c](https://example.org/) [d](#分页)
                """).html();

        assertThat(html)
                .startsWith("<h1 id=\"接口\">")
                .contains("<a href=\"../../cli.md#up\">a</a>", "<a>b</a>", "https://example.org/", "href=\"#分页\"");
    }

    @Test
    void joinsChineseLinesWithoutASpace() {
        String html = ManualPage.of("zh/a.md", """
                # 甲

                第一句。
                [第二句](b.md)，
                `code` 换
                行，点
                “保存”。**注意。** 打开
                Redis and
                **more.** Text
                """).html();

        assertThat(html)
                .contains("第一句。<a", "，<code>code</code> 换行，点“保存”。<strong>注意。</strong>打开\nRedis and\n")
                .contains("more.</strong> Text");
    }

    @Test
    void findsASectionInATranslationWithTheSameOutline() {
        ManualPage english = ManualPage.of("a.md", "# A\n## Limits\n## Limits");

        assertThat(english.anchorIn(ManualPage.of("zh/a.md", "# 甲\n## 乙\n## 丙"), "limits-1"))
                .contains("丙");
        assertThat(english.anchorIn(ManualPage.of("zh/a.md", "# 甲\n## 丙"), "limits"))
                .isEmpty();
    }
}
