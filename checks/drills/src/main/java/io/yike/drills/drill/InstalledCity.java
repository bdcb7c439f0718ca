package io.yike.drills.drill;

import io.yike.cli.commands.DataOption;
import io.yike.cli.commands.Yike;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.cli.process.Ports;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.BuildVersion;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Secrets;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.DistrictMap;
import io.yike.demo.provider.DemoAccounts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A real city in a drill's folder, installed from the release package as the install guide describes.
///
/// It keeps the values of `yike init`. Its settings add only a broker and the accounts at simulated providers.
///
/// @param home the unpacked package
record InstalledCity(DrillRun run, Path home, DataFolder data, URI gateway) {

    static final String NAME = "青芦区";

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);

    /// Runs `yike init` as the [ServiceAccount].
    static InstalledCity create(DrillRun run) throws IOException, InterruptedException {
        ServiceAccount.allowThrough(run.data().root());
        if (run.options().data().isPresent()) {
            ServiceAccount.allowThrough(run.options().data().get());
        }
        Path home = unpackedPackage(run);
        Path streets = run.data().of("streets.osm.pbf");
        DistrictMap.write(District.of(run.options().seed()).streets(), streets);
        ServiceAccount.own(streets);
        var data = new DataFolder(
                ServiceAccount.own(Files.createDirectory(run.data().of("city"))));
        var city = new InstalledCity(run, home, data, URI.create("http://127.0.0.1:" + Ports.findFree()));
        city.yike(
                "init",
                "--name=" + NAME,
                "--country=CN",
                "--zone=Asia/Shanghai",
                "--streets=" + streets,
                "--public-url=" + city.gateway);
        return city;
    }

    /// The package that runs this drill. In a checkout, it is written and unpacked first.
    private static Path unpackedPackage(DrillRun run) throws IOException, InterruptedException {
        if (Files.exists(DataOption.checkout().resolve("bin/yike"))) {
            return DataOption.checkout();
        }
        run.note("writing the release package");
        String name = "yike-" + BuildVersion.version();
        var pack = JavaProgram.onOwnClassPath(Yike.class.getName(), JvmOptions.small(), List.of("package"));
        run.processes().exec(pack, Map.of(), COMMAND_TIMEOUT);
        run.processes()
                .exec(List.of("sh", "-c", "umask 022; tar -xzf \"$0\"", name + ".tar.gz"), Map.of(), COMMAND_TIMEOUT);
        Files.delete(run.data().of(name + ".tar.gz"));
        return run.data().of(name);
    }

    /// Enters accounts for payments, locks and SMS, all at the address of the simulators.
    void useProviders(URI simulators, String key, DemoAccounts accounts) throws IOException {
        for (var url : List.of(
                Setting.PAYMENTS, Setting.LOCKS, Setting.WECHAT_URL, Setting.WECHAT_PAY_URL, Setting.ALIYUN_URL)) {
            set(url, simulators.toString());
        }
        set(Setting.ALIPAY_URL, simulators + "/gateway.do");
        set(Setting.CHECKOUT_WAYS, "wechat_h5,wechat_native,alipay_wap,alipay_page");
        set(Setting.CHECKOUT_SELLER, "青芦社区服务中心");
        set(Setting.CHECKOUT_PAYEE, "operator");
        String privateKey = copyKey(accounts.merchantPrivateKey());
        String publicKey = copyKey(accounts.walletPublicKey());
        set(Setting.WECHAT_APP, DemoAccounts.WECHAT_APP);
        set(Setting.WECHAT_PAY_MERCHANT, DemoAccounts.WECHAT_MERCHANT);
        set(Setting.WECHAT_PAY_SERIAL, DemoAccounts.WECHAT_SERIAL);
        set(Setting.WECHAT_PAY_PRIVATE_KEY, privateKey);
        set(Setting.WECHAT_PAY_PUBLIC_KEY, publicKey);
        set(Setting.WECHAT_PAY_PUBLIC_KEY_ID, DemoAccounts.WECHAT_PUBLIC_KEY_ID);
        set(Setting.ALIPAY_APP, DemoAccounts.ALIPAY_APP);
        set(Setting.ALIPAY_PRIVATE_KEY, privateKey);
        set(Setting.ALIPAY_PUBLIC_KEY, publicKey);
        set(Setting.ALIYUN_KEY_ID, DemoAccounts.ALIYUN_KEY_ID);
        set(Setting.ALIYUN_SIGN_NAME, DemoAccounts.ALIYUN_CHINESE_SIGN_NAME);
        set(Setting.CODE_TEMPLATE, "SMS_verification");
        Files.write(
                data.of(Secrets.FILE),
                List.of(
                        "payment-provider=" + key,
                        "lock-provider=" + key,
                        "wechat-pay=" + accounts.wechatApiV3Key(),
                        "aliyun=" + accounts.aliyunSecret()),
                StandardOpenOption.APPEND);
    }

    /// Adds a key that `yike init` has not set to its section of the settings.
    void set(Setting setting, String value) throws IOException {
        String[] names = setting.key().split("\\.", 2);
        String section = "\n" + names[0] + ":\n";
        Path file = data.of(Settings.FILE);
        Files.writeString(
                file, Files.readString(file).replace(section, section + "  " + names[1] + ": '" + value + "'\n"));
    }

    private String copyKey(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        ServiceAccount.own(Files.copy(file, data.of(name)));
        return name;
    }

    /// Runs a command of the package on this city, and returns its output.
    ///
    /// @throws IOException if it fails
    String yike(String... arguments) throws IOException, InterruptedException {
        return run.processes().exec(command(arguments), Map.of(), COMMAND_TIMEOUT);
    }

    List<String> command(String... arguments) {
        var command = new ArrayList<>(ServiceAccount.prefix());
        command.add(home.resolve("bin/yike").toString());
        command.addAll(List.of(arguments));
        command.add("--data=" + data.root());
        return command;
    }
}
