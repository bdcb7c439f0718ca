package io.yike.demo.city.samples;

import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Name;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Finishes the operator's setup checklist: the service's name, its operator and its legal documents.
final class SampleBranding {

    private static final List<Map<String, String>> DOCUMENTS = List.of(
            Map.of(
                    "language", "zh",
                    "terms", "禾风是一座虚构的城市。这里的订单、预约和付款都是模拟的，不涉及真实资金。",
                    "privacy", "您在演示中填写的内容只保存在运行演示的电脑上。请不要填写真实的个人信息。"),
            Map.of(
                    "language", "en",
                    "terms",
                            "Hefeng is an invented city. Its orders, bookings and payments are simulated, and no real money moves.",
                    "privacy",
                            "What you enter in this demo stays on the computer that runs it. Do not enter real personal data."));

    private SampleBranding() {}

    /// Keeps a branding and documents that a visitor has already saved.
    static void add(ApiClient operator) {
        if (operator.get("/v1/branding", JsonNode.class).get().path("version").asInt() == 0) {
            var branding = Map.of(
                    "name",
                    "一刻 Yike",
                    "legalName",
                    new Name("禾风社区服务中心", "Hefeng Community Services").local(),
                    "contact",
                    "help@hefeng.example",
                    "filingNumber",
                    "DEMO-0000");
            operator.replace("/v1/branding", "\"0\"", branding).get();
        }
        operator.replace("/v1/legal-documents", "\"0\"", Map.of("texts", DOCUMENTS));
    }
}
