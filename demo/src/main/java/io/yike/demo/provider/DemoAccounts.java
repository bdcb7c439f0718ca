package io.yike.demo.provider;

import io.yike.cli.engine.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/// The demo's accounts at the simulated providers. The services and the simulators read the same keys.
///
/// Both wallets share two RSA key pairs, because generating each pair delays the first start.
public final class DemoAccounts {

    public static final String WECHAT_APP = "wxde30000000000001";
    public static final String WECHAT_MINI_APP = "wxde30000000000002";
    public static final String WECHAT_MERCHANT = "1900000001";
    public static final String WECHAT_MERCHANT_NAME = "Yike Demo Services Ltd";
    public static final String WECHAT_SERIAL = "DE30000000000000000000000000000000000001";
    public static final String WECHAT_PUBLIC_KEY_ID = "PUB_KEY_ID_0119000000010000000000000000000001";
    public static final String ALIPAY_APP = "2021000000000001";
    public static final String ALIYUN_KEY_ID = "LTAI5tDemo00000000000001";
    public static final String ALIYUN_SIGN_NAME = "Yike demo";

    /// A second approved signature, for a test that text outside ASCII reaches the provider unchanged.
    public static final String ALIYUN_CHINESE_SIGN_NAME = "青芦社区";

    public static final String YILIANYUN_CLIENT_ID = "1000000001";

    /// The key of every simulated printer.
    public static final String PRINTER_KEY = "123456";

    private static final String MERCHANT = "merchant";
    private static final String WALLET = "wallet";
    private static final String ALGORITHM = "SHA256withRSA";

    private final Path keys;
    private final String providerKey;
    private @Nullable PrivateKey walletKey;
    private @Nullable PublicKey merchantKey;

    /// @param folder the provider's folder
    /// @param providerKey the secret from which the short secrets are derived
    public DemoAccounts(Path folder, String providerKey) {
        this.keys = folder.resolve("keys");
        this.providerKey = providerKey;
    }

    /// The PEM file with which the services sign requests.
    public Path merchantPrivateKey() {
        return file(MERCHANT, "private");
    }

    /// The PEM file with which the services verify responses and notices.
    public Path walletPublicKey() {
        return file(WALLET, "public");
    }

    public String wechatApiV3Key() {
        return derive("wechat-pay");
    }

    public String wechatMiniSecret() {
        return derive("wechat-mini");
    }

    public String wechatSecret() {
        return derive("wechat");
    }

    public String yilianyunSecret() {
        return derive("yilianyun");
    }

    public String aliyunSecret() {
        return derive("aliyun");
    }

    /// Generates the key pairs that are missing.
    public void createKeys() {
        synchronized (DemoAccounts.class) {
            Stream.of(MERCHANT, WALLET)
                    .parallel()
                    .filter(owner -> Files.notExists(file(owner, "public")))
                    .forEach(this::createPair);
        }
    }

    /// Signs the message with the simulated wallet's key, and returns the signature in Base64.
    String sign(String message) {
        try {
            var signature = Signature.getInstance(ALGORITHM);
            signature.initSign(walletKey());
            signature.update(message.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("signing failed", e);
        }
    }

    boolean isSignedByMerchant(String message, String base64) {
        try {
            var signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(merchantKey());
            signature.update(message.getBytes(StandardCharsets.UTF_8));
            return signature.verify(Base64.getDecoder().decode(base64));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    /// Decrypts a field that the merchant has encrypted for the wallet. Returns empty text if that fails.
    String decrypt(String base64) {
        try {
            var cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
            cipher.init(Cipher.DECRYPT_MODE, walletKey());
            return new String(cipher.doFinal(Base64.getDecoder().decode(base64)), StandardCharsets.UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return "";
        }
    }

    /// Derives a secret of 32 hexadecimal digits for this purpose from the provider key.
    String derive(String purpose) {
        return Digests.hmacSha256("demo:" + providerKey, purpose).substring(0, 32);
    }

    private synchronized PrivateKey walletKey() throws GeneralSecurityException {
        if (walletKey == null) {
            walletKey = KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(read(WALLET, "private")));
        }
        return walletKey;
    }

    private synchronized PublicKey merchantKey() throws GeneralSecurityException {
        if (merchantKey == null) {
            merchantKey =
                    KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(read(MERCHANT, "public")));
        }
        return merchantKey;
    }

    /// Generates a key pair. The public key is written last, so its file marks the pair as complete.
    private void createPair(String owner) {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            KeyPair pair = generator.generateKeyPair();
            Folders.writePrivate(file(owner, "private"), pem("PRIVATE KEY", pair.getPrivate()));
            Folders.writePrivate(file(owner, "public"), pem("PUBLIC KEY", pair.getPublic()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot generate RSA keys", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String pem(String label, Key key) {
        String base64 =
                Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(Objects.requireNonNull(key.getEncoded()));
        return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
    }

    private byte[] read(String owner, String half) {
        try {
            return Base64.getMimeDecoder()
                    .decode(Files.readString(file(owner, half)).replaceAll("-----[A-Z ]+-----", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(String owner, String half) {
        return keys.resolve(owner + "-" + half + ".pem");
    }
}
