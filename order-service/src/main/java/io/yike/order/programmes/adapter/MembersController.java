package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.ProgrammeMembersApi;
import io.yike.contracts.order.model.MemberDetailsJson;
import io.yike.contracts.order.model.MemberImportJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.ProgrammeMemberJson;
import io.yike.contracts.order.model.ProgrammeMemberPageJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.EditMembers;
import io.yike.order.programmes.Members;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.MemberDetails;
import io.yike.order.wire.Wire;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MembersController implements ProgrammeMembersApi {

    private final ProgrammeAccess access;
    private final Members members;
    private final EditMembers editMembers;
    private final ImportMembers importMembers;
    private final ResidentAccounts accounts;
    private final Idempotency idempotency;
    private final String currency;

    MembersController(
            ProgrammeAccess access,
            Members members,
            EditMembers editMembers,
            ImportMembers importMembers,
            ResidentAccounts accounts,
            Idempotency idempotency,
            OrderSettings settings) {
        this.access = access;
        this.members = members;
        this.editMembers = editMembers;
        this.importMembers = importMembers;
        this.accounts = accounts;
        this.idempotency = idempotency;
        this.currency = settings.currency();
    }

    /// Adds a member. Only the resident id is stored with the idempotency key, so that an erasure leaves no name
    /// or card there.
    @Override
    public ResponseEntity<ProgrammeMemberJson> addProgrammeMember(
            String idempotencyKey, UUID programmeId, MemberDetailsJson request) {
        UUID id = access.get(programmeId).id();
        MemberDetails details = details(request);
        Map<String, UUID> accountsByPhone = accountOf(details);
        UUID residentId = idempotency
                .once(
                        "addProgrammeMember",
                        idempotencyKey,
                        List.of(id, request),
                        UUID.class,
                        () -> ResponseEntity.ok(
                                save(id, null, details, accountsByPhone).residentId()))
                .getBody();
        return ResponseEntity.status(HttpStatus.CREATED).body(view(member(id, Objects.requireNonNull(residentId))));
    }

    @Override
    public ResponseEntity<ProgrammeMemberPageJson> listProgrammeMembers(
            UUID programmeId,
            @Nullable String cursor,
            Integer limit,
            @Nullable String q,
            @Nullable UUID residentId,
            @Nullable OffsetDateTime addedFrom) {
        UUID id = access.get(programmeId).id();
        var filter = new Members.Filter(q, residentId, WireValues.instantOrNull("addedFrom", addedFrom));
        Page<Member> page = Page.of(
                limit,
                fetchLimit -> members.list(id, filter, Page.after(cursor), fetchLimit),
                member -> new Cursor(member.addedAt(), member.id()));
        return ResponseEntity.ok(new ProgrammeMemberPageJson(page.map(this::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<ProgrammeMemberJson> saveProgrammeMember(
            UUID programmeId, UUID residentId, MemberDetailsJson request) {
        UUID id = access.get(programmeId).id();
        MemberDetails details = details(OmittedFields.keep(
                request, members.find(id, residentId).map(this::view).orElse(null)));
        return ResponseEntity.ok(view(save(id, residentId, details, accountOf(details))));
    }

    @Override
    public ResponseEntity<Void> removeProgrammeMember(UUID programmeId, UUID residentId) {
        UUID id = access.get(programmeId).id();
        importMembers.removeByHand(id, member(id, residentId));
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<ProgrammeMemberJson> replaceMemberCard(
            String idempotencyKey, UUID programmeId, UUID residentId) {
        UUID id = access.get(programmeId).id();
        var _ = idempotency.once("replaceMemberCard", idempotencyKey, List.of(id, residentId), Void.class, () -> {
            if (!editMembers.replaceCard(id, residentId)) {
                throw new ProblemException(Problem.notFound());
            }
            return ResponseEntity.noContent().build();
        });
        return ResponseEntity.ok(view(member(id, residentId)));
    }

    @Override
    public ResponseEntity<MemberImportJson> importProgrammeMembers(
            UUID programmeId,
            Resource body,
            Boolean trial,
            Boolean removeAbsent,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String existing,
            @Nullable String rows) {
        UUID id = access.get(programmeId).id();
        return importMembers.run(id, body, removeAbsent);
    }

    private Member save(
            UUID programmeId, @Nullable UUID residentId, MemberDetails details, Map<String, UUID> accountsByPhone) {
        return editMembers
                .save(programmeId, residentId, details, accountsByPhone)
                .orElseThrow(() -> Wire.refused("reference_taken", "Another member has this number", "reference"));
    }

    private Member member(UUID programmeId, UUID residentId) {
        return members.find(programmeId, residentId).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Map<String, UUID> accountOf(MemberDetails details) {
        String phone = details.phone();
        return phone == null ? Map.of() : accounts.byPhone(List.of(phone));
    }

    private MemberDetails details(MemberDetailsJson request) {
        PriceJson subsidy = request.getSubsidy();
        if (subsidy != null && !subsidy.getCurrency().equals(currency)) {
            throw Wire.refused("currency_mismatch", "The city uses another currency", "subsidy.currency");
        }
        return new MemberDetails(
                request.getName().strip(),
                request.getReference(),
                request.getPhone(),
                request.getHousehold(),
                subsidy == null ? 0 : subsidy.getAmount(),
                Boolean.TRUE.equals(request.getFirst()));
    }

    private ProgrammeMemberJson view(Member member) {
        MemberDetails details = member.details();
        return new ProgrammeMemberJson()
                .residentId(member.residentId())
                .hasAccount(member.hasAccount())
                .card(member.card())
                .name(details.name())
                .reference(details.reference())
                .phone(details.phone())
                .household(details.household())
                .subsidy(new MoneyJson(details.subsidy(), currency))
                .first(details.first())
                .addedAt(WireValues.time(member.addedAt()))
                .removedAt(WireValues.timeOrNull(member.removedAt()));
    }
}
