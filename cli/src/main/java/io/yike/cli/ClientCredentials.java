package io.yike.cli;

/// The id and secret with which a client gets a token by the OAuth client credentials grant.
public record ClientCredentials(String clientId, String clientSecret) {

    @Override
    public String toString() {
        return "ClientCredentials[" + clientId + "]";
    }
}
