package io.yike.demo;

import io.yike.cli.ClientCredentials;

/// A person of the demo city whose role a visitor can take.
///
/// @param name the name in the login URL, such as `clerk`
/// @param description such as `the clerk of Lantern 13`
/// @param page the path of the person's web app on the gateway
/// @param login the user name and password
public record Player(String name, String description, String page, ClientCredentials login) {}
