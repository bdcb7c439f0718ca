package io.yike.platformtests.opening;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Geolocation;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/// A user with a browser, who finds each control by its label.
record Person(Page page) {

    static final String PASSWORD = "a bridge of iron 1886";

    Person open(String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
        return this;
    }

    /// Fills the field with this label. If a dialog is open, only its fields are searched.
    Person fill(String label, String value) {
        field(label).fill(value);
        return this;
    }

    Locator field(String label) {
        return page.getByLabel(startingWith(label))
                .and(page.locator(":is(dialog[open], body:not(:has(dialog[open]))) :is(input, select, textarea)"))
                .first();
    }

    Person press(String name) {
        button(name).click();
        return this;
    }

    Locator button(String name) {
        return page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .last();
    }

    Person pressStartingWith(String name) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(startingWith(name)))
                .last()
                .click();
        return this;
    }

    Person follow(String name) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(startingWith(name)))
                .first()
                .click();
        return this;
    }

    Person sees(String text) {
        PlaywrightAssertions.assertThat(page.locator("body")).containsText(text);
        return this;
    }

    /// The six-digit code that the page shows for another person to enter.
    String code() {
        Locator digits = page.locator(".digits").first();
        PlaywrightAssertions.assertThat(digits).containsText(Pattern.compile("\\d{3} \\d{3}"));
        return digits.innerText().replaceAll("\\D", "");
    }

    Person enter(String code) {
        code.chars().forEach(digit -> press(String.valueOf((char) digit)));
        return this;
    }

    void standAt(double lat, double lng) {
        page.context().grantPermissions(List.of("geolocation"));
        page.context().setGeolocation(new Geolocation(lat, lng));
    }

    /// Creates a login on the page of an invitation link.
    Person createLogin(String name, String login) {
        fill("Your name", name).fill("User name", login).fill("New password", PASSWORD);
        return press("Create login").isLoggedIn();
    }

    /// Signs up on the sign-up page, with the code from the email.
    Person signUp(String code, String name) {
        fill("Code", code).fill("Your name", name).fill("New password", PASSWORD);
        return press("Sign up").isLoggedIn();
    }

    /// Logs in at checkout, where the first login creates the account.
    Person logInWithCode(String code, String name) {
        return fill("Code", code).fill("Your name", name).press("Log in").isLoggedIn();
    }

    Person logIn(String login) {
        return fill("Phone, mail or user name", login)
                .fill("Password", PASSWORD)
                .press("Log in")
                .isLoggedIn();
    }

    /// Invites staff from the operator's page of a store, a facility or a crew.
    String inviteByLink() {
        press("Invite by link");
        String link = page.locator("dialog pre").innerText().strip();
        press("Done");
        return link;
    }

    Person isLoggedIn() {
        page.waitForURL(url -> !url.contains("/login") && !url.contains("/session") && !url.contains("/oauth2"));
        return this;
    }

    /// Playwright passes the pattern to JavaScript, which has no `\Q`.
    private static Pattern startingWith(String text) {
        return Pattern.compile("^\\s*" + text.replaceAll("[()+.?]", "\\\\$0"));
    }
}
