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
        description = "Checks a payment provider's account: you pay the smallest amount, and it is refunded.")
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
            description = "Pays a store's merchant id or token instead of the operator's account.")
    private String merchant = "";

    @Override
    public Integer call() throws IOException, StartFailed, InterruptedException {
        var trial = new PaymentTrialProcess(DataOption.checkout(), data.folder(), System.getenv());
        return trial.run(way, merchant) ? Yike.OK : Yike.FAILED;
    }
}
