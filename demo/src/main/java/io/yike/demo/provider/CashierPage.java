package io.yike.demo.provider;

import io.yike.demo.provider.Trade.State;
import io.yike.demo.provider.Trade.Wallet;
import java.util.stream.Collectors;

/// The page that takes the place of the payer's wallet app.
final class CashierPage {

    static final String PATH = "/cashier";

    private static final int MAX_LISTED_TRADES = 50;

    private final Trades trades;

    CashierPage(Trades trades) {
        this.trades = trades;
    }

    static String path(Trade trade) {
        return PATH + "/" + trade.id();
    }

    Response handle(Request request) {
        var page = DemoPage.of(request);
        if (request.path().equals(PATH)) {
            return list(page);
        }
        return trades.find(request.path().substring(PATH.length() + 1))
                .map(trade -> request.method().equals("POST") ? choose(trade, request) : show(trade, page))
                .orElseGet(() -> page.render(404, page.text("There is no such payment", "没有这笔付款"), ""));
    }

    private Response list(DemoPage page) {
        String rows = trades.all().reversed().stream()
                .limit(MAX_LISTED_TRADES)
                .map(trade -> "<li><a href=\"%s\">¥%s · %s</a><small>%s · %s</small></li>"
                        .formatted(
                                path(trade),
                                Trade.yuan(trade.order().amount()),
                                DemoPage.escape(trade.order().subject()),
                                wallet(trade, page),
                                status(trade, page)))
                .collect(Collectors.joining());
        String none = page.text(
                "No payments yet. Place an order, and pay with WeChat Pay or Alipay.", "还没有付款。请先下单，并选择微信支付或支付宝。");
        return page.render(
                        200,
                        page.text("Cashier", "收银台"),
                        rows.isEmpty() ? "<p class=\"card\">" + none + "</p>" : "<ul>" + rows + "</ul>")
                .with("Refresh", "5");
    }

    private static Response show(Trade trade, DemoPage page) {
        var request = page.request();
        String returnUrl =
                request.parameters().getOrDefault("redirect_url", trade.order().returnUrl());
        String back = isWebAddress(returnUrl) ? DemoPage.onHostOf(request.header("Referer"), returnUrl) : "";
        return page.render(
                200,
                wallet(trade, page),
                "<div class=\"card\"><p class=\"amount\">¥%s</p><p>%s<small>%s</small></p><p role=\"status\"><b>%s</b></p></div>%s"
                        .formatted(
                                Trade.yuan(trade.order().amount()),
                                DemoPage.escape(trade.order().subject()),
                                DemoPage.escape(trade.order().reference()),
                                status(trade, page),
                                trade.state() == State.WAITING ? choices(back, page) : wayBack(back, page)));
    }

    private static String choices(String back, DemoPage page) {
        return """
                <form method="post"><input type="hidden" name="back" value="%s">
                <button class="go" name="choice" value="pay">%s</button>
                <button name="choice" value="give-up">%s</button>
                <button name="choice" value="late">%s</button></form><small>%s</small>""".formatted(
                        DemoPage.escape(back),
                        page.text("Pay now", "立即付款"),
                        page.text("Give up", "放弃付款"),
                        page.text("Pay late", "延迟付款"),
                        page.text(
                                "A late payment arrives just when Yike closes it: after you cancel, choose another way or run out of time.",
                                "延迟付款会在一刻关闭这笔交易（取消、更换支付方式或超时）的那一刻到账。"));
    }

    /// A payment by QR code has no return URL. Its page stays open in another tab, and updates by itself.
    private static String wayBack(String back, DemoPage page) {
        return back.isEmpty()
                ? "<p>%s</p><button class=\"go\" onclick=\"window.close()\">%s</button>%s"
                        .formatted(
                                page.text("The page with the QR code updates by itself.", "显示二维码的页面会自动更新。"),
                                page.text("Close this tab", "关闭此标签页"),
                                page.frontPageLink("button"))
                : "<a class=\"button go\" href=\"%s\">%s</a>"
                        .formatted(DemoPage.escape(back), page.text("Back to the shop", "返回商户"));
    }

    /// Applies the payer's choice and redirects. As at a real wallet, giving up leaves the payment open.
    private Response choose(Trade trade, Request request) {
        String next = path(trade);
        switch (request.parameter("choice")) {
            case "pay" -> trades.pay(trade.id());
            case "late" -> trades.payLate(trade.id());
            default -> next = PATH;
        }
        String back = request.parameter("back");
        return Response.redirect(isWebAddress(back) ? back : next);
    }

    private static boolean isWebAddress(String text) {
        return text.matches("https?://\\S+");
    }

    private static String wallet(Trade trade, DemoPage page) {
        return trade.order().wallet() == Wallet.ALIPAY ? page.text("Alipay", "支付宝") : page.text("WeChat Pay", "微信支付");
    }

    private static String status(Trade trade, DemoPage page) {
        return switch (trade.state()) {
            case WAITING -> page.text("Not paid", "待付款");
            case PAYING -> page.text("Payment delayed", "付款处理中");
            case CLOSED -> page.text("Closed", "已关闭");
            case PAID ->
                trade.refunds().isEmpty()
                        ? page.text("Paid", "已付款")
                        : page.text("Refunded", "已退款") + " ¥" + Trade.yuan(trade.refunded());
        };
    }
}
