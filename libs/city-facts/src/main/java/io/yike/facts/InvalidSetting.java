package io.yike.facts;

/// A setting has a value that cannot be used. The message names the key.
public final class InvalidSetting extends IllegalArgumentException {

    private final String key;
    private final String problem;

    public InvalidSetting(String key, String problem) {
        super(key + ": " + problem);
        this.key = key;
        this.problem = problem;
    }

    public String key() {
        return key;
    }

    public String problem() {
        return problem;
    }
}
