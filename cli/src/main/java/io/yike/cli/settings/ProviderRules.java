package io.yike.cli.settings;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// The keys of payment and message providers that must be set together.
final class ProviderRules {

    private static final List<Setting> WECHAT_PAY = List.of(
            Setting.WECHAT_PAY_MERCHANT,
            Setting.WECHAT_PAY_SERIAL,
            Setting.WECHAT_PAY_PRIVATE_KEY,
            Setting.WECHAT_PAY_PUBLIC_KEY,
            Setting.WECHAT_PAY_PUBLIC_KEY_ID);
    private static final List<Setting> ALIPAY =
            List.of(Setting.ALIPAY_APP, Setting.ALIPAY_PRIVATE_KEY, Setting.ALIPAY_PUBLIC_KEY);
    private static final List<Setting> ALIYUN = List.of(Setting.ALIYUN_KEY_ID, Setting.ALIYUN_SIGN_NAME);

    private final Settings settings;
    /// The first reason why each missing key is needed.
    private final Map<Setting, String> missing = new EnumMap<>(Setting.class);

    private ProviderRules(Settings settings) {
        this.settings = settings;
    }

    static List<String> problems(Settings settings) {
        return new ProviderRules(settings).check();
    }

    private List<String> check() {
        var problems = new ArrayList<String>();
        for (String paymentMethod : settings.paymentMethods()) {
            List<Setting> wallet = paymentMethod.startsWith("wechat")
                    ? WECHAT_PAY
                    : paymentMethod.startsWith("alipay") ? ALIPAY : List.of();
            require(paymentMethod + " in checkout.ways", wallet);
            if (!wallet.isEmpty() && !settings.get(Setting.CURRENCY).equalsIgnoreCase("CNY")) {
                problems.add("%s: %s in checkout.ways needs the currency CNY".formatted(Settings.FILE, paymentMethod));
            }
        }
        for (List<Setting> account : List.of(WECHAT_PAY, ALIPAY, ALIYUN)) {
            account.forEach(presentSetting -> requireWith(presentSetting, account));
        }
        requireWith(Setting.CHECKOUT_WAYS, List.of(Setting.CHECKOUT_SELLER));
        requireWith(Setting.WECHAT_PAY_MERCHANT, List.of(Setting.WECHAT_APP));
        requireWith(Setting.CODE_TEMPLATE, ALIYUN);
        requireWith(Setting.MANDATE_TEMPLATE, ALIYUN);
        for (String key : new TreeSet<>(settings.templates().keySet())) {
            require(key, key.startsWith("templates.sms.") ? ALIYUN : List.of(Setting.WECHAT_APP));
        }
        missing.forEach(
                (needed, reason) -> problems.add("%s: %s needs %s".formatted(Settings.FILE, reason, needed.key())));
        return problems;
    }

    private void requireWith(Setting presentSetting, List<Setting> needed) {
        if (settings.find(presentSetting).isPresent()) {
            require(presentSetting.key(), needed);
        }
    }

    private void require(String reason, List<Setting> needed) {
        needed.stream()
                .filter(setting -> settings.find(setting).isEmpty())
                .forEach(setting -> missing.putIfAbsent(setting, reason));
    }
}
