package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.ListImportRules;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the imports of borrowers and of running loans.
class LendingImportsIT extends AtTheToolShed {

    @Autowired
    private TransactionTemplate transactions;

    private ApiResponse upload(String listAndQuery, String file) {
        return keeper.post(shed.path + "/imports/" + listAndQuery, file, "text/csv");
    }

    /// Returns the numbers of added, changed and unchanged entries, and then the reasons for skipped rows.
    private static String outcome(ApiResponse report) {
        return Stream.concat(
                        Stream.of("/added", "/changed", "/unchanged").map(ok(report)::text),
                        report.json()
                                .at("/reading/skippedRows")
                                .valueStream()
                                .map(row -> row.path("reason").asString()))
                .collect(Collectors.joining(" "));
    }

    private List<String> list(String path, String... pointers) {
        return keeper.get(path)
                .json()
                .path("items")
                .valueStream()
                .map(item -> Stream.of(pointers)
                        .map(pointer -> item.at(pointer).asString("-"))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private List<String> borrowers() {
        return list(shed.path + "/borrowers", "/name", "/number", "/phone", "/groups/0");
    }

    @Test
    void importsBorrowersOnceAndStoresNoOtherColumn() {
        String address = "Lane " + UUID.randomUUID();
        String file = """
                Membership ID,First Name,Last Name,Address,Phone,Membership Type
                7,Ana,Silva,%s,138 0000 0007,Trained
                8,Ana,Silva,,,trained
                ,Gao,Xin,,13800000009,
                ,Gao,Xin,,13800000009,
                9,Xu,Na,,12,
                10,,,,,Trained
                """.formatted(address);
        String skipped = " member_twice phone_invalid name_missing";
        IDENTITY.resetRequests();

        assertThat(outcome(upload("borrowers?trial=true", file))).isEqualTo("3 0 0" + skipped);
        assertThat(borrowers()).isEmpty();
        assertThat(outcome(upload("borrowers", file))).isEqualTo("3 0 0" + skipped);
        assertThat(outcome(upload("borrowers", file))).isEqualTo("0 0 3" + skipped);

        assertThat(borrowers())
                .containsExactlyInAnyOrder(
                        "Ana Silva 7 +8613800000007 Trained", "Ana Silva 8 - Trained", "Gao Xin - +8613800000009 -");
        assertThat(AtHome.tablesWith(jdbc, address)).isEmpty();
        assertThat(IDENTITY.getAllServeEvents())
                .noneMatch(call -> call.getRequest().getUrl().startsWith("/v1/re"));
    }

    @Test
    void aLaterListAddsAndRemovesNothingElse() {
        upload("borrowers", "序号,姓名,会员号,联系电话,人群\n1,王秀兰,A1,13800000001,老年人\n2,高欣,,13800000002,\n3,徐娜,A3,,\n");

        ApiResponse later = upload("borrowers", "姓名,会员号,联系电话,人群\n王秀兰,a1,,\n高欣,A2,13800000002,\n罗瑞,A3,,\n合计,3,,\n");

        assertThat(outcome(later)).isEqualTo("0 1 1 reference_taken note");
        assertThat(borrowers())
                .containsExactlyInAnyOrder("王秀兰 A1 +8613800000001 elderly", "高欣 A2 +8613800000002 -", "徐娜 A3 - -");
    }

    @Test
    void importsRunningLoansOnceAndSkipsReturnedOnes() {
        UUID drills = facility.items("D", 5);
        shed.borrower(Map.of("name", "Lin", "phone", "13800000001"));
        shed.lend(UUID.fromString(unitsOf(drills).get(4)), Map.of("borrower", Map.of("name", "Xu")));
        String file = """
                Item ID,Name,Borrower,Checked Out,Due Date,Checked In
                D-0,Drill,Gao,%1$s,%2$s,%2$s
                d-0,Drill,Lin,%1$s,%2$s,
                D-1,Drill,Gao,%2$s,%3$s,
                D-2,Drill,Gao,%2$s,,
                D-2,Drill,Lin,%2$s,,
                D-3,Drill,Lin,soon,,
                D-4,Drill,Lin,%2$s,,
                D-9,Drill,Lin,%2$s,,
                """.formatted(day(-20), day(-3), day(9));
        String skipped = " loan_returned label_twice date_invalid unit_is_out label_unknown";

        assertThat(outcome(upload("loans?trial=true", file))).isEqualTo("3 0 0" + skipped);
        assertThat(borrowers()).hasSize(2);
        assertThat(outcome(upload("loans", file))).isEqualTo("3 0 0" + skipped);
        assertThat(outcome(upload("loans", file))).isEqualTo("0 0 3" + skipped);

        assertThat(borrowers()).hasSize(3);
        assertThat(list("/v1/bookings", "/residentName", "/state", "/end"))
                .containsExactlyInAnyOrder(
                        "Xu in_use " + closing(7),
                        "Lin overdue " + closing(-3),
                        "Gao in_use " + closing(9),
                        "Gao in_use " + closing(4));
        takeBack(
                UUID.fromString(list("/v1/bookings?state=overdue", "/bookingId").getFirst()),
                unitsOf(drills).getFirst());
        assertThat(outcome(upload("loans", file))).startsWith("0 0 2 loan_returned loan_returned");
    }

    @Test
    void skipsARowWithoutDatesIfItsBorrowerHasReturnedTheUnit() {
        String unit = unitsOf(facility.items("D", 1)).getFirst();
        shed.lend(UUID.fromString(unit), Map.of("borrower", Map.of("name", "Xu")));
        takeBack(UUID.fromString(list("/v1/bookings", "/bookingId").getFirst()), unit);

        ApiResponse report = upload("loans", "Item ID,Borrower\nD-0,Xu\nD-0,Gao\n");

        assertThat(outcome(report)).isEqualTo("1 0 0 loan_returned");
        assertThat(list("/v1/bookings?state=in_use", "/residentName")).containsExactly("Gao");
    }

    @Test
    void theLoansOfOneFileMoveAndThenDelayAReservation() {
        UUID drills = facility.items("D", 2);
        UUID first = reserve(UUID.randomUUID(), drills, 1);
        UUID saws = facility.items("S", 3);
        UUID second = reserve(UUID.randomUUID(), saws, 1);
        String file = Stream.of("D-0", "D-1", "S-0", "S-1")
                .map(label -> "%s,Lin,%s,%s\n".formatted(label, day(-1), day(5)))
                .collect(Collectors.joining("", "Label,Borrower,Date out,Due\n", ""));

        assertThat(outcome(upload("loans", file))).isEqualTo("4 0 0");

        events.await("booking.delayed.v1", first);
        assertThat(keeper.get(path(second)).text("/lines/0/units/0/unitId"))
                .isEqualTo(unitsOf(saws).get(2));
    }

    /// PostgreSQL has only a few thousand advisory locks, and an import lends to more borrowers than that.
    @Test
    void aRowOfABorrowerTakesNoAdvisoryLock() {
        UUID loan = shed.lend(shed.unit(), Map.of());

        Integer locks = transactions.execute(transaction -> {
            transaction.setRollbackOnly();
            jdbc.sql("""
                            insert into booking select copy.* from booking,
                                jsonb_populate_record(booking, jsonb_build_object('id', gen_random_uuid())) as copy
                            where booking.id = :id
                            """).param("id", loan).update();
            return jdbc.sql("select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()")
                    .query(Integer.class)
                    .single();
        });

        assertThat(locks).isZero();
    }

    @Test
    void readsAChineseRegister() {
        facility.items("D", 2);

        ApiResponse report = upload(
                "loans",
                "编号,工具名称,借用人,联系电话,借用日期,状态,经办人\nD-0,电钻,林,13800000001,%1$s,未归还,赵\nD-1,电钻,高,,%1$s,已归还,赵\n"
                        .formatted(day(-1).replace('-', '/')));

        assertThat(outcome(report)).isEqualTo("1 0 0 loan_returned");
        assertThat(borrowers()).containsExactly("林 - +8613800000001 -");
    }

    @Test
    void asksForTheOrderOnlyOfAmbiguousDates() {
        facility.items("D", 1);
        int year = (today.getYear() - 1) % 100;
        String file = "Label,Borrower,Date out,Due\nD-0,Lin,1/2/%1$s,3/4/%1$s\n".formatted(year);

        assertThat(upload("loans?trial=true", file).text("/questions/0/parameter"))
                .isEqualTo("dateOrder");
        assertThat(upload("loans", file).status()).isEqualTo(400);
        assertThat(upload("loans?trial=true&dateOrder=day", file).text("/reading/sampleRows/0/values/due"))
                .endsWith("-04-03");
        ApiResponse clear = ok(upload("loans", file.replace("3/4/", "3/14/")));
        assertThat(clear.text("/reading/sampleRows/0/values/start")).endsWith("-01-02");
    }

    @Test
    void importsALibrarysLists() {
        int count = 1_100;
        ok(upload(
                "tools",
                IntStream.range(0, count)
                        .mapToObj(at -> "T-%s,Hand tool %s\n".formatted(at, at / 4))
                        .collect(Collectors.joining("", "Label,Name\n", ""))));

        ApiResponse people = upload(
                "borrowers",
                IntStream.range(0, 5_000)
                        .mapToObj(at -> "M%s,Reader %s\n".formatted(at, at))
                        .collect(Collectors.joining("", "Member number,Name\n", "")));
        ApiResponse loans = upload(
                "loans",
                IntStream.range(0, count)
                        .mapToObj(at -> "T-%s,M%s,%s\n".formatted(at, at, day(-at % 12)))
                        .collect(Collectors.joining("", "Label,Member number,Date out\n", "")));

        assertThat(outcome(people)).isEqualTo("5000 0 0");
        assertThat(outcome(loans)).isEqualTo(count + " 0 0");
        // Later tests move the clock, and would wait for the deadlines of these loans.
        jdbc.sql("delete from deadline where id in (select id::text from booking where facility_id = :id)")
                .param("id", facility.id)
                .update();
    }

    @Test
    void takesTheFirstOfTwoPhoneNumbers() {
        ok(upload("borrowers", "name,phone\nAna Silva,13800007001 / 13800007002\n"));

        assertThat(borrowers()).contains("Ana Silva - +8613800007001 -");
    }

    @Nested
    class RulesForLoans implements ListImportRules {

        private UUID drills;

        @Override
        public List<String> lines() {
            return List.of("label,borrower,due", "D-0,Ana Silva," + day(3), "D-1,Rui Costa," + day(5));
        }

        @Override
        public String line(int number) {
            return "D-%1$s,Person %1$s,%2$s".formatted(number, day(3));
        }

        @Override
        public ApiClient client() {
            return keeper;
        }

        @Override
        public String path(boolean isDryRun) {
            return shed.path + "/imports/loans?trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return list("/v1/bookings", "/residentName", "/state", "/end");
        }

        @BeforeEach
        void addDrills() {
            drills = facility.items("D", 260);
        }

        @ParameterizedTest
        @CsvSource({"2001-01-01, 0 0 0 removed_since", "2999-01-01, 1 0 0"})
        void recognisesAnErasedBorrowerWhomNoImportNotedOnlyIfOlderThanTheHashes(
                String since, String expected, @Autowired JdbcClient database) {
            String ana = keeper.post(shed.path + "/borrowers", Map.of("name", "Ana Silva"))
                    .text("/residentId");
            database.sql("update member set borrower_since = ?::timestamptz where resident_id = ?::uuid")
                    .params(since, ana)
                    .update();
            assertThat(keeper.delete(shed.path + "/borrowers/" + ana).status()).isEqualTo(204);

            assertThat(outcome(upload(true, lines().subList(0, 2))).strip()).isEqualTo(expected);
        }

        @Test
        void aNewLoanFindsABorrowerWhoseNameWasCorrected() {
            upload(false, lines().subList(0, 2));
            String ana = list(shed.path + "/borrowers", "/residentId").getFirst();
            assertThat(keeper.put(shed.path + "/borrowers/" + ana, Map.of("name", "Anna da Silva"))
                            .status())
                    .isEqualTo(200);

            upload(false, lines().getFirst() + "\nD-5,Ana Silva," + day(4));

            assertThat(list("/v1/bookings", "/residentName")).containsExactly("Anna da Silva", "Anna da Silva");
        }

        @Test
        void anErasedBorrowerDoesNotReturnWithANewLoan() {
            upload(false, lines().subList(0, 2));
            takeBack(
                    UUID.fromString(list("/v1/bookings", "/bookingId").getFirst()),
                    unitsOf(drills).getFirst());
            String ana = list(shed.path + "/borrowers", "/residentId").getFirst();
            assertThat(keeper.delete(shed.path + "/borrowers/" + ana).status()).isEqualTo(204);

            assertThat(outcome(upload(true, lines().getFirst() + "\nD-5,Ana Silva," + day(4))))
                    .isEqualTo("0 0 0 removed_since");
        }
    }

    @Nested
    class RulesForBorrowers implements EditedListRules {

        @Autowired
        private JdbcClient database;

        @Override
        public List<String> lines() {
            return List.of("name,phone,groups", "Ana Silva,13800008001,inducted", "Rui Costa,13800008002,");
        }

        @Override
        public List<String> values() {
            return List.of("inducted", "welders");
        }

        @Override
        public String line(int number) {
            return "Person %1$s,13800009%1$s,".formatted(number);
        }

        @Override
        public ApiClient client() {
            return keeper;
        }

        @Override
        public String path(boolean isDryRun) {
            return shed.path + "/imports/borrowers?trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return borrowers();
        }

        @Override
        public void decideByHand() {
            database.sql(
                            "update member set groups = '{}', phone = '+8613800008009' where name = 'Ana Silva' and phone = '+8613800008001'")
                    .update();
            String rui = list(shed.path + "/borrowers", "/name", "/residentId").stream()
                    .filter(borrower -> borrower.startsWith("Rui Costa "))
                    .findFirst()
                    .orElseThrow()
                    .substring("Rui Costa ".length());
            assertThat(keeper.delete(shed.path + "/borrowers/" + rui).status()).isEqualTo(204);
            assertThat(database.sql("select from imported_record where record_id = ?")
                            .param(rui)
                            .query()
                            .listOfRows())
                    .isEmpty();
            assertThat(outcome(upload(true, "name,phone,member number\nRUI COSTA,13800008002,77")))
                    .isEqualTo("0 0 0 removed_since");
        }
    }
}
