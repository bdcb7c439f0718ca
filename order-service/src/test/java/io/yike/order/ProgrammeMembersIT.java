package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.Tokens;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellRangeAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/// An office's list of members, typed in or imported.
class ProgrammeMembersIT extends ProgrammeJourney {

    private static final String LIST = """
            十一月助餐名单
            序号,编号,姓名,联系电话,户号,补贴金额（元）,是否优先
            1,A-1,王秀兰,138 0000 0001,3-201,7,是
            2,A-2,陈德福,"13,800,000,001",3-201,￥3.50,
            3,A-3,赵桂芳,无,5-102,,否
            合计,,,,,10.5,
            """;

    private final UUID accountId = UUID.randomUUID();

    @BeforeEach
    void stubNoAccounts() {
        accounts("");
    }

    @Test
    void importsAnXlsFile() throws IOException {
        UUID programmeId = programme(meals());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            Sheet sheet = book.createSheet();
            sheet.createRow(0).createCell(0).setCellValue("姓名");
            sheet.getRow(0).createCell(1).setCellValue("补贴金额（元）");
            sheet.createRow(1).createCell(0).setCellValue("王秀兰");
            sheet.getRow(1).createCell(1).setCellValue(3.5);
            book.write(file);
        }

        expect(200, asPlatform().post(imports(programmeId, ""), file.toByteArray(), "application/vnd.ms-excel"));

        assertThat(fen(member(programmeId, "王秀兰"), "subsidy")).isEqualTo(350);
    }

    @Test
    void triesAndImportsAListInGbkAndChangesNothingTheSecondTime() {
        UUID programmeId = programme(meals());
        byte[] file = LIST.getBytes(Charset.forName("GBK"));
        accounts("\"+8613800000001\": \"" + accountId + "\"");

        JsonNode dryRun = expect(200, asPlatform().post(imports(programmeId, "trial=true"), file, "text/csv"))
                .json();
        assertThat(dryRun.path("added").asInt()).isEqualTo(3);
        assertThat(fen(dryRun, "subsidy")).isEqualTo(1050);
        assertThat(byName(programmeId)).isEmpty();

        expect(200, asPlatform().post(imports(programmeId, ""), file, "text/csv"));
        Map<String, JsonNode> members = byName(programmeId);

        assertThat(members).containsOnlyKeys("王秀兰", "陈德福", "赵桂芳");
        assertThat(member(programmeId, "王秀兰").path("residentId").asString()).isEqualTo(accountId.toString());
        assertThat(member(programmeId, "王秀兰").path("first").asBoolean()).isTrue();
        assertThat(member(programmeId, "陈德福").path("hasAccount").asBoolean()).isFalse();
        assertThat(fen(member(programmeId, "陈德福"), "subsidy")).isEqualTo(350);
        assertThat(upload(programmeId, "", LIST).text("/unchanged")).isEqualTo("3");
        assertThat(byName(programmeId)).isEqualTo(members);
    }

    @Test
    void findsOneMemberAndThoseOfTheLastImport() {
        UUID programmeId = programme(meals());
        upload(programmeId, "", LIST);
        clock.advance(Duration.ofMinutes(1));
        upload(programmeId, "", "编号,姓名,补贴\nB-7,周平,5\n");
        JsonNode last = member(programmeId, "周平");
        Function<String, List<String>> names = query ->
                asPlatform().get(members(programmeId) + "?" + query).json().findValuesAsString("name");

        assertThat(names.apply("limit=1&q=a-2")).containsExactly("陈德福");
        assertThat(names.apply("limit=1&q=5-102")).containsExactly("赵桂芳");
        assertThat(names.apply("q=" + last.path("card").asString())).containsExactly("周平");
        assertThat(names.apply("residentId=" + last.path("residentId").asString()))
                .containsExactly("周平");
        assertThat(names.apply("addedFrom=" + last.path("addedAt").asString())).containsExactly("周平");
    }

    @Test
    void neverPassesACardToAnotherPersonAndRemovesMembersOnlyForAWholeList() {
        UUID programmeId = programme(meals());
        upload(programmeId, "", LIST);
        String renumbered = "编号,姓名,补贴\nA-1,王秀兰,8\nA-2,李明,5\nA-9,周平,很多\nA-1,王秀兰,9\n";

        JsonNode dryRun = upload(programmeId, "trial=true", renumbered).json();

        assertThat(dryRun.at("/reading/skippedRows")
                        .valueStream()
                        .map(row -> row.path("reason").asString()))
                .containsExactlyInAnyOrder("reference_taken", "subsidy_invalid", "member_twice");
        assertThat(upload(programmeId, "removeAbsent=true", renumbered).code()).isEqualTo("rows_rejected");
        assertThat(fen(member(programmeId, "王秀兰"), "subsidy")).isEqualTo(700);

        assertThat(upload(programmeId, "removeAbsent=true", "姓名,补贴\n王秀兰,8\n").text("/absent"))
                .isEqualTo("2");
        assertThat(fen(member(programmeId, "王秀兰"), "subsidy")).isEqualTo(800);
        assertThat(member(programmeId, "王秀兰").path("household").asString()).isEqualTo("3-201");
        assertThat(member(programmeId, "赵桂芳").has("card")).isFalse();
    }

    @Test
    void aChainDoesNotSeeTheProgrammeOfItsBranchsCounterOrder() {
        theCanteenIsOpen();
        UUID programmeId = programme(meals());
        String card =
                expect(201, asPlatform().post(members(programmeId), wang())).text("/card");
        UUID orderId = served(card, "lunch");
        stores.stubFor(
                get(urlPathEqualTo("/v1/stores")).willReturn(okJson("{\"items\": [{\"id\": \"" + STORE + "\"}]}")));
        ApiClient chain = api.as(Tokens.caller(Role.CHAIN, "chain:" + UUID.randomUUID()));

        assertThat(expect(200, chain.get("/v1/orders/" + orderId)).body())
                .doesNotContain(programmeId.toString(), platformId.toString());
    }

    @Test
    void movesAMembersOrdersToTheAccountThatTheyOpenLater() {
        theCanteenIsOpen();
        UUID programmeId = programme(meals());
        var details = with(wang(), "phone", "+8613800000001");
        ApiResponse added = expect(201, asPlatform().post(members(programmeId), details));
        UUID orderId = served(added.text("/card"), "lunch");
        accounts("\"+8613800000001\": \"" + accountId + "\"");

        assertThat(enrol(programmeId, UUID.fromString(added.text("/residentId")), details))
                .isEqualTo(added.text("/card"));

        expect(
                200,
                api.as(Tokens.caller(Role.RESIDENT, "resident:" + accountId)).get("/v1/orders/" + orderId));
    }

    @Test
    void unlinksAStrangerWhenTheMistypedPhoneIsRemoved() {
        theCanteenIsOpen();
        UUID programmeId = programme(meals());
        accounts("\"+8613800000009\": \"" + accountId + "\"");
        ApiClient stranger = api.as(Tokens.caller(Role.RESIDENT, "resident:" + accountId));
        String card = expect(201, asPlatform().post(members(programmeId), with(wang(), "phone", "+8613800000009")))
                .text("/card");
        UUID byCard = served(card, "lunch");
        var lunch = orderUnderProgramme(programmeId, List.of(lineOfOne("lunch")));
        UUID byStranger = idOf(stranger.post("/v1/orders", lunch));

        var withoutPhone = with(wang(), "phone", NullNode.getInstance());
        assertThat(enrol(programmeId, accountId, withoutPhone)).isEqualTo(card);
        assertThat(enrol(programmeId, accountId, withoutPhone)).as("repeated").isEqualTo(card);

        assertThat(member(programmeId, "王秀兰").path("hasAccount").asBoolean()).isFalse();
        assertThat(stranger.get("/v1/allowances").json().path("items")).isEmpty();
        assertThat(stranger.post("/v1/orders", lunch).code()).isEqualTo("programme_unknown");
        expect(404, stranger.get("/v1/orders/" + byCard));
        expect(200, stranger.get("/v1/orders/" + byStranger));
    }

    @Test
    void linksTheAccountOfACorrectedPhoneAlsoAfterARemoval() {
        UUID programmeId = programme(meals());
        UUID strangerId = UUID.randomUUID();
        accounts("\"+8613800000001\": \"%1$s\", \"+8613800000002\": \"%1$s\", \"+8613800000009\": \"%2$s\""
                .formatted(accountId, strangerId));

        assertThat(linkedAfterImport(programmeId, "13800000009")).isEqualTo(strangerId);
        assertThat(linkedAfterImport(programmeId, "13800000001")).isEqualTo(accountId);
        assertThat(linkedAfterImport(programmeId, "13800000002")).isEqualTo(accountId);
        assertThat(linkedAfterImport(programmeId, "")).isEqualTo(accountId);
        assertThat(linkedAfterImport(programmeId, "13800000009")).isEqualTo(strangerId);
        expect(200, upload(programmeId, "removeAbsent=true", "姓名\n周平\n"));
        assertThat(linkedAfterImport(programmeId, "")).isNotIn(strangerId, accountId);
    }

    @Test
    void keepsAnAccountThatTheOfficeNamedWhenThePhoneChanges() {
        UUID programmeId = programme(meals());
        enrol(programmeId, accountId, with(wang(), "phone", "+8613800000001"));

        enrol(programmeId, accountId, wang());

        assertThat(member(programmeId, "王秀兰").path("residentId").asString()).isEqualTo(accountId.toString());
    }

    @Test
    void refusesWhatIsNoListOrNoNewMember() {
        UUID programmeId = programme(meals());
        enrol(programmeId, accountId, wang());
        String imports = imports(programmeId, "");

        assertThat(asPlatform().post(members(programmeId), wang()).code()).isEqualTo("reference_taken");
        expect(422, asPlatform().put(members(programmeId) + "/" + UUID.randomUUID(), wang()));
        expect(400, upload(programmeId, "", "sku,price\ntea,1\n"));
        assertThat(upload(programmeId, "", "name,subsidy\nLi,-1\n").code()).isEqualTo("nothing_imported");
        expect(415, asPlatform().post(imports, "x", "application/pdf"));
        expect(413, asPlatform().post(imports, new byte[8 * 1024 * 1024 + 1], "text/csv"));
    }

    @Test
    void reportsANamesakeWithAnotherPhoneOrHouseholdAsUnclear() {
        UUID programmeId = programme(meals());
        String both = "name,phone,household\nWang,13800000001,\nLi,,3-201\nLi,,5-102\nZhao,,6-101\n";
        assertThat(upload(programmeId, "", both).text("/added")).isEqualTo("4");

        JsonNode changed = upload(
                        programmeId,
                        "",
                        "name,phone,household\nWang,13800000002,\nLi,,3-201\nLi,,5-102\nLi,,7-301\nZhao,,Block 6 flat 101\n")
                .json();

        assertThat(changed.at("/reading/skippedRows")
                        .valueStream()
                        .map(row -> row.path("line").asInt() + " "
                                + row.path("reason").asString()))
                .containsExactly("2 member_unclear", "6 member_unclear");
        assertThat(changed.path("added").asInt()).isEqualTo(1);
    }

    @Test
    void neverUsesTheIdOfAnErasedResidentAgain() {
        UUID programmeId = programme(meals());
        enrol(programmeId, accountId, wang());
        expect(201, asOperator().post("/v1/erasures", Map.of("residentId", accountId)));
        accounts("\"+8613800000001\": \"" + accountId + "\"");
        String list = "name,phone,residentId\n王秀兰,13800000001," + accountId + "\n";

        assertThat(asPlatform()
                        .put(members(programmeId) + "/" + accountId, wang())
                        .code())
                .isEqualTo("resident_unknown");
        assertThat(upload(programmeId, "", list).text("/added")).isEqualTo("1");
        assertThat(upload(programmeId, "", list).text("/unchanged")).isEqualTo("1");
        assertThat(member(programmeId, "王秀兰").path("residentId").asString()).isNotEqualTo(accountId.toString());
    }

    @Test
    void aListBringsBackNoErasedMemberWhoIsOlderThanTheHashes() {
        UUID programmeId = programme(meals());
        enrol(programmeId, accountId, Map.of("name", "王秀兰", "reference", "A-1"));
        jdbc.sql("update programme_member set added_at = '2001-01-01' where resident_id = ?")
                .param(accountId)
                .update();
        expect(201, asOperator().post("/v1/erasures", Map.of("residentId", accountId)));

        upload(programmeId, "", LIST);

        assertThat(byName(programmeId)).containsOnlyKeys("陈德福", "赵桂芳");
    }

    @Test
    void anOldListBringsBackNoErasedMember() {
        UUID programmeId = programme(meals());
        accounts("\"+8613800000001\": \"" + accountId + "\"");
        upload(programmeId, "", LIST);
        expect(201, asOperator().post("/v1/erasures", Map.of("residentId", accountId)));

        JsonNode again =
                expect(200, upload(programmeId, "removeAbsent=true", LIST)).json();

        assertThat(again.at("/reading/skippedRows").findValuesAsString("reason"))
                .contains("removed_since");
        assertThat(upload(programmeId, "trial=true", "姓名,电话\n王 秀兰,13800000001\n")
                        .text("/added"))
                .isEqualTo("0");
        assertThat(byName(programmeId)).containsOnlyKeys("陈德福", "赵桂芳");
    }

    @Test
    void asksBeforeItChangesAMemberWhoWasTypedIn() {
        UUID programmeId = programme(meals());
        enrol(programmeId, accountId, wang());
        String list = "name,subsidy\n王秀兰,99\n";

        assertThat(upload(programmeId, "", list).text("/fields/0/field")).isEqualTo("existing");
        assertThat(upload(programmeId, "existing=replace", list).text("/changed"))
                .isEqualTo("1");
        assertThat(fen(member(programmeId, "王秀兰"), "subsidy")).isEqualTo(9900);
    }

    @Test
    void leavesRowsOutByAColumn() {
        UUID programmeId = programme(meals());
        String list = "name,moved away\nAna,\nRui,Yes\nEva,yes\n";
        String columns = "columns=auto,rowChoice";

        assertThat(upload(programmeId, columns, list).text("/fields/0/field")).isEqualTo("rows");
        expect(400, upload(programmeId, "rows=except:Yes", list));
        assertThat(upload(programmeId, columns + "&trial=true&rows=only:Yes", list)
                        .text("/added"))
                .isEqualTo("2");
        expect(200, upload(programmeId, columns + "&rows=except:Yes", list));

        assertThat(byName(programmeId)).containsOnlyKeys("Ana");
        assertThat(upload(programmeId, columns + "&rows=only:Yes&removeAbsent=true", list)
                        .code())
                .isEqualTo("rows_rejected");
    }

    @Test
    void tellsMembersFromTotalsAndInstructions() {
        UUID programmeId = programme(meals());

        expect(200, upload(programmeId, "removeAbsent=true", """
                household,name,subsidy,notes
                Rua A,Ana,,Wheelchair ramp required
                Rua B,Soma,5,e.g. no pork
                ,Total mensal,5,
                合计 共2人,,5,
                """));

        assertThat(byName(programmeId)).containsOnlyKeys("Ana", "Soma");
    }

    @Test
    void paysAMergedSubsidyOnce() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            Sheet sheet = book.createSheet();
            for (String line : List.of("户号,补贴,姓名", "H1,10,王芳", ",,李明")) {
                var row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                for (String cell : line.split(",", -1)) {
                    row.createCell(row.getPhysicalNumberOfCells()).setCellValue(cell);
                }
            }
            sheet.addMergedRegion(CellRangeAddress.valueOf("A2:A3"));
            sheet.addMergedRegion(CellRangeAddress.valueOf("B2:B3"));
            book.write(file);
        }
        UUID programmeId = programme(meals());

        JsonNode result = expect(200, asPlatform().post(imports(programmeId, ""), file.toByteArray(), "text/csv"))
                .json();

        assertThat(fen(result, "subsidy")).isEqualTo(1000);
        assertThat(member(programmeId, "李明").path("household").asString()).isEqualTo("H1");
    }

    @Test
    void findsMembersWhoWereAddedAgainByHandAndAddsANewNamesake() {
        UUID programmeId = programme(meals());
        String list = "number,name,phone\n1,Ana,\n,Rui,13800000032\n,Eva,13800000033\n";
        expect(200, upload(programmeId, "columns=reference", list));
        for (JsonNode member : byName(programmeId).values()) {
            expect(
                    204,
                    asPlatform()
                            .delete(members(programmeId) + "/"
                                    + member.path("residentId").asString()));
        }
        expect(201, asPlatform().post(members(programmeId), Map.of("name", "Ana", "reference", "1")));
        expect(201, asPlatform().post(members(programmeId), Map.of("name", "Rui", "phone", "+8613800000032")));

        ApiResponse again = upload(programmeId, "columns=reference&removeAbsent=true", list + ",Eva,13900000099\n");

        assertThat(Stream.of("/added", "/unchanged", "/absent").map(expect(200, again)::text))
                .containsExactly("1", "2", "0");
    }

    @Nested
    class Rules implements EditedListRules {

        private UUID programmeId = new UUID(0, 0);

        @BeforeEach
        void createProgramme() {
            programmeId = programme(meals());
        }

        @Override
        public List<String> lines() {
            return List.of("name,household,subsidy", "Ana Silva,3-201,7.50", "Rui Costa,5-102,4");
        }

        @Test
        void aMemberWhomAFileRemovedStaysAwayAfterALaterRemovalByHand() {
            upload(false, lines());
            String rui = "/v1/programmes/" + programmeId + "/members/"
                    + member(programmeId, "Rui Costa").path("residentId").asString();
            expect(
                    200,
                    client().post(
                                    path(false) + "&removeAbsent=true",
                                    String.join("\n", lines().subList(0, 2)),
                                    "text/csv"));
            expect(200, client().put(rui, Map.of("name", "Rui Costa", "household", "5-102")));
            expect(204, client().delete(rui));

            upload(false, lines());

            assertThat(member(programmeId, "Rui Costa").has("removedAt")).isTrue();
        }

        @Test
        void asksOnlyOnceAboutARemovedMemberWhomNoFileHad() {
            String rui = expect(201, client().post(members(programmeId), Map.of("name", "Rui Costa")))
                    .text("/residentId");
            expect(204, client().delete(members(programmeId) + "/" + rui));
            String list = String.join("\n", lines());

            assertThat(client().post(path(false), list, "text/csv").text("/fields/0/field"))
                    .isEqualTo("existing");
            expect(200, client().post(path(false) + "&existing=keep", list, "text/csv"));
            expect(200, client().post(path(false), list, "text/csv"));

            assertThat(member(programmeId, "Rui Costa").has("removedAt")).isTrue();
        }

        @Override
        public List<String> values() {
            return List.of("7.50", "8.25");
        }

        @Override
        public String line(int number) {
            return "Person " + number + ",7-" + number + ",4";
        }

        @Override
        public ApiClient client() {
            return asPlatform();
        }

        @Override
        public String path(boolean isDryRun) {
            return imports(programmeId, "trial=") + isDryRun;
        }

        @Override
        public Object stored() {
            return byName(programmeId);
        }

        @Override
        public void decideByHand() {
            Function<String, String> path = name -> members(programmeId) + "/"
                    + member(programmeId, name).path("residentId").asString();
            expect(204, asPlatform().delete(path.apply("Rui Costa")));
            var edit = Map.of("name", "Ana Silva Reis", "subsidy", Map.of("amount", 100, "currency", "CNY"));
            expect(200, asPlatform().put(path.apply("Ana Silva"), edit));
        }
    }

    private UUID linkedAfterImport(UUID programmeId, String phone) {
        expect(200, upload(programmeId, "", "编号,姓名,联系电话\nA-1,王秀兰," + phone + "\n"));
        return UUID.fromString(member(programmeId, "王秀兰").path("residentId").asString());
    }

    private void accounts(String byPhone) {
        otherServices.stubFor(post(urlPathEqualTo("/v1/resident-matches"))
                .willReturn(okJson("{\"residentIds\": {" + byPhone + "}}")));
    }

    private static String imports(UUID programmeId, String query) {
        return "/v1/programmes/" + programmeId + "/member-imports" + (query.isEmpty() ? "" : "?" + query);
    }

    private ApiResponse upload(UUID programmeId, String query, String file) {
        return asPlatform().post(imports(programmeId, query), file, "text/csv");
    }

    private JsonNode member(UUID programmeId, String name) {
        return Objects.requireNonNull(byName(programmeId).get(name));
    }

    private Map<String, JsonNode> byName(UUID programmeId) {
        return asPlatform()
                .get(members(programmeId))
                .json()
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(member -> member.path("name").asString(), member -> member));
    }
}
