package io.yike.store.registering.domain;

/// The sender of an update to a store's goods: any person who has logged in, or one API client.
public record Author(String id) {

    public static final Author PERSON = new Author("person");

    public static Author client(String clientId) {
        return new Author("client:" + clientId);
    }

    public boolean isPerson() {
        return equals(PERSON);
    }
}
