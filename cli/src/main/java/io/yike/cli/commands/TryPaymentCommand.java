package io.yike.cli.commands;

import io.yike.cli.stack.PaymentTrialProcess;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "try-payment",
        sortOptions = false,
        description = {
            "Checks a payment provider's account: you pay the smallest amount, and it is refunded.",
            "It prints a QR code or link for a real payment of one fen, or of Stripe's minimum.",
            "It waits up to five minutes for you to pay. The exit code is 0 only if the provider accepts the refund.",
            "It uses the provider accounts in yike.yaml, or the simulators of a running demo.",
            "A real city need not be running, and the payment method need not be listed in checkout.ways yet."
        })
final class TryPaymentCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Option(
            names = "--way",
            paramLabel = "WAY",
            description = "wechat_native, alipay_page, alipay_wap or stripe (default: the first with an account).")
    private String way = "";

    @Option(
            names = "--merchant",
            paramLabel = "ID",
            description = "Pays a store instead of your own account. Give the store's merchant id, or for Alipay its"
                    + " token. Required if your WeChat Pay account is a service provider account.")
    private String merchant = "";

    @Override
    public Integer call() throws IOException, StartFailed, InterruptedException {
        var trial = new PaymentTrialProcess(DataOption.checkout(), data.folder(), System.getenv());
        return trial.run(way, merchant) ? Yike.OK : Yike.FAILED;
    }
}
