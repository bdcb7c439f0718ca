package io.yike.demo.stack;

import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.Service;
import io.yike.demo.provider.DemoAccounts;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Connects the demo's services to the simulated wallets and message providers.
///
/// @param gateway the public URL, at which the wallets deliver their notices
record SimulatorVariables(PaymentProviderPart simulators, Secrets secrets, URI gateway) {

    private static final List<String> SMS_NOTIFICATION_TYPES = List.of(
            "store-offer-reminded",
            "cell-opened",
            "booking-offered",
            "booking-reminded",
            "recycling-pickup-reminded",
            "order-unfulfilled",
            "order-pickup-moved",
            "order-ready",
            "booking-due-soon",
            "booking-overdue",
            "medicine-recalled",
            "order-postponed",
            "delivery-courier-wanted",
            "booking-changed",
            "booking-cancelled",
            "recycling-pickup-cancelled");
    private static final List<String> WECHAT_ONLY_NOTIFICATION_TYPES = List.of(
            "store-offer-made",
            "order-store-moved",
            "delivery-offered",
            "delivery-unassigned",
            "delivery-cancelled",
            "delivery-returning",
            "order-passed-on",
            "round-closed",
            "booking-requested",
            "booking-code-not-sent",
            "order-locker-choice-wanted",
            "order-refunded",
            "refund-due",
            "order-cancelled",
            "store-courier-wanted",
            "store-pickup-chosen",
            "store-order-cancelled",
            "order-returned",
            "booking-confirmed",
            "booking-refused",
            "booking-refunded",
            "booking-corrected",
            "booking-worker-departed",
            "booking-waiting-ended");

    /// @param toProvider the address at which this instance reaches the simulators
    Map<String, String> of(Service service, UnaryOperator<URI> toProvider) {
        var variables = new LinkedHashMap<String, String>();
        variables.put("YIKE_PUBLIC_URL", gateway.toString());
        variables.put("YIKE_CHECKOUT_WAYS", "wechat_jsapi,wechat_h5,wechat_native,alipay_wap,alipay_page");
        variables.put("YIKE_CHECKOUT_SELLER", "Yike demo");
        variables.put("YIKE_CHECKOUT_PAYEE", "operator");
        if (service.takesPayments()) {
            addWallets(variables, toProvider.apply(URI.create(simulators.address())));
        }
        if (service.sendsMessages()) {
            addSenders(variables, toProvider.apply(URI.create(simulators.address())));
        }
        variables.put("YIKE_WECHAT_MINI_APP", DemoAccounts.WECHAT_MINI_APP);
        if (service.takesPayments() || service == Service.IDENTITY) {
            variables.put("YIKE_WECHAT_MINI_SECRET", simulators.accounts().wechatMiniSecret());
        }
        if (service == Service.IDENTITY) {
            variables.put("YIKE_WECHAT_AUTHORIZE_URL", simulators.address());
            variables.put("YIKE_ALIYUN_CODE_TEMPLATE", "SMS_verification");
            variables.put("YIKE_ALIYUN_MANDATE_TEMPLATE", "SMS_mandate");
        }
        if (service == Service.WEBHOOK) {
            addNotifications(variables);
            variables.put("YIKE_YILIANYUN_URL", toProvider.apply(URI.create(simulators.address())) + "/v2");
            variables.put("YIKE_YILIANYUN_CLIENT_ID", DemoAccounts.YILIANYUN_CLIENT_ID);
            variables.put("YIKE_YILIANYUN_SECRET", simulators.accounts().yilianyunSecret());
        }
        return variables;
    }

    private void addWallets(Map<String, String> variables, URI address) {
        DemoAccounts accounts = simulators.accounts();
        // Creates the keys if they are missing, because the simulators' process may not have generated them
        // yet.
        accounts.createKeys();
        variables.put("YIKE_WECHAT_APP", DemoAccounts.WECHAT_APP);
        variables.put("YIKE_WECHAT_URL", address.toString());
        variables.put("YIKE_WECHATPAY_URL", address.toString());
        variables.put("YIKE_WECHATPAY_MERCHANT", DemoAccounts.WECHAT_MERCHANT);
        variables.put("YIKE_WECHATPAY_MERCHANT_NAME", DemoAccounts.WECHAT_MERCHANT_NAME);
        variables.put("YIKE_WECHATPAY_SERIAL", DemoAccounts.WECHAT_SERIAL);
        variables.put(
                "YIKE_WECHATPAY_PRIVATE_KEY", accounts.merchantPrivateKey().toString());
        variables.put("YIKE_WECHATPAY_PUBLIC_KEY", accounts.walletPublicKey().toString());
        variables.put("YIKE_WECHATPAY_PUBLIC_KEY_ID", DemoAccounts.WECHAT_PUBLIC_KEY_ID);
        variables.put("YIKE_WECHATPAY_API_V3_KEY", accounts.wechatApiV3Key());
        variables.put("YIKE_ALIPAY_URL", address + "/gateway.do");
        variables.put("YIKE_ALIPAY_APP", DemoAccounts.ALIPAY_APP);
        variables.put("YIKE_ALIPAY_PRIVATE_KEY", accounts.merchantPrivateKey().toString());
        variables.put("YIKE_ALIPAY_PUBLIC_KEY", accounts.walletPublicKey().toString());
    }

    private void addSenders(Map<String, String> variables, URI address) {
        DemoAccounts accounts = simulators.accounts();
        variables.put("YIKE_ALIYUN_URL", address.toString());
        variables.put("YIKE_ALIYUN_KEY_ID", DemoAccounts.ALIYUN_KEY_ID);
        variables.put("YIKE_ALIYUN_SECRET", accounts.aliyunSecret());
        variables.put("YIKE_ALIYUN_SIGN_NAME", DemoAccounts.ALIYUN_SIGN_NAME);
        variables.put("YIKE_WECHAT_URL", address.toString());
        variables.put("YIKE_WECHAT_APP", DemoAccounts.WECHAT_APP);
        variables.put("YIKE_WECHAT_SECRET", accounts.wechatSecret());
    }

    private void addNotifications(Map<String, String> variables) {
        variables.put("YIKE_PUSH_PRIVATE_KEY", secrets.pushKey());
        variables.put("YIKE_PUSH_CONTACT", "demo@example.org");
        SMS_NOTIFICATION_TYPES.forEach(notificationType ->
                variables.put(template("sms", notificationType), "SMS_" + notificationType + " title time place"));
        Stream.concat(SMS_NOTIFICATION_TYPES.stream(), WECHAT_ONLY_NOTIFICATION_TYPES.stream())
                .forEach(notificationType -> variables.put(
                        template("wechat", notificationType),
                        notificationType + " thing1=title time2=time thing3=place"));
    }

    private static String template(String channel, String notificationType) {
        return "YIKE_MESSAGES_TEMPLATES_"
                + (channel + "_" + notificationType).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /// Leaves out the secrets.
    @Override
    public String toString() {
        return "SimulatorVariables";
    }
}
