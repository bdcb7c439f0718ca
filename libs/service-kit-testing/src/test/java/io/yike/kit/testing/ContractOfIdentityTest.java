package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.openapi.Contract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that [Contract] rejects invalid requests and responses as well as accepting valid ones.
@Tag("extended")
class ContractOfIdentityTest {

    private final Contract contract = Contract.of("identity-service");
    private final Contract.Operation create =
            contract.find("POST", "/v1/organisations").orElseThrow();

    @Test
    void findsAnOperationByAPathWithIds() {
        assertThat(contract.find("GET", "/v1/clients/abc"))
                .hasValueSatisfying(found -> assertThat(found.id()).isEqualTo("getClient"));
        assertThat(contract.find("GET", "/v1/clients/abc/more")).isEmpty();
    }

    @Test
    void acceptsAProblemInTheCommonForm() {
        String problem = """
                {"type": "urn:yike:problem:forbidden", "title": "The role is missing", "status": 403, "code": "forbidden"}""";

        assertThat(create.responseViolations(403, "application/problem+json", problem))
                .isEmpty();
    }

    @Test
    void findsAProblemWithoutItsCode() {
        String problem = """
                {"type": "urn:yike:problem:forbidden", "title": "The role is missing", "status": 403}""";

        assertThat(create.responseViolations(403, "application/problem+json", problem))
                .singleElement()
                .asString()
                .contains("code");
    }

    @Test
    void findsAStatusThatIsNotDocumented() {
        assertThat(create.responseViolations(418, "application/problem+json", "{}"))
                .containsExactly("status 418 is not documented");
    }

    @Test
    void findsAWrongContentType() {
        assertThat(create.responseViolations(403, "text/html;charset=utf-8", "<p>"))
                .singleElement()
                .asString()
                .contains("text/html");
    }

    @Test
    void findsAFieldThatTheRequestMustNotHave() {
        assertThat(create.requestViolations("{\"surelyUnknown\": 1}")).isNotEmpty();
        assertThat(create.requestViolations("{")).singleElement().asString().startsWith("not JSON");
    }

    @Test
    void acceptsTheContractsOwnExample() {
        String example = create.exampleBody().orElseThrow().toString();

        assertThat(create.requestViolations(example)).isEmpty();
    }

    @Test
    void knowsThatATokenIsNeeded() {
        assertThat(create.isSecured()).isTrue();
    }
}
