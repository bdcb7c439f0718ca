package io.yike.sdk;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Sends one attempt of a call, or a token request. Implement it to log requests, or to choose among gateways. */
@FunctionalInterface
public interface Transport {

    HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException;
}
