package io.yike.booking.borrowers.adapter;

import io.yike.booking.borrowers.BorrowerLinks;
import io.yike.booking.borrowers.LinkBorrower;
import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.BorrowerLinksApi;
import io.yike.contracts.booking.model.BookingStateJson;
import io.yike.contracts.booking.model.BorrowerLinkBookingJson;
import io.yike.contracts.booking.model.BorrowerLinkClaimJson;
import io.yike.contracts.booking.model.BorrowerLinkJson;
import io.yike.contracts.booking.model.BorrowerLinkListJson;
import io.yike.contracts.booking.model.BorrowerLinkPreviewJson;
import io.yike.contracts.identity.client.PartyReachApi;
import io.yike.contracts.identity.model.PartyReachJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;

/// HTTP endpoints with which a resident links a record. The lookup goes from the caller's own account to its number,
/// never from a number to an account.
@RestController
class BorrowerLinksController implements BorrowerLinksApi {

    private static final String IDENTITY = "identity-service";

    private final PartyReachApi identity;
    private final Borrowers borrowers;
    private final BorrowerLinks links;
    private final LinkBorrower linkBorrower;
    private final Facilities facilities;
    private final CurrentCaller currentCaller;

    BorrowerLinksController(
            ServiceClients clients,
            Borrowers borrowers,
            BorrowerLinks links,
            LinkBorrower linkBorrower,
            Facilities facilities,
            CurrentCaller currentCaller) {
        this.identity = clients.create(PartyReachApi.class, IDENTITY);
        this.borrowers = borrowers;
        this.links = links;
        this.linkBorrower = linkBorrower;
        this.facilities = facilities;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<BorrowerLinkListJson> listBorrowerLinks() {
        UUID residentId = resident();
        List<UUID> facilityIds = borrowers.linkableBy(residentId, verifiedPhones(residentId)).stream()
                .map(Borrower::facilityId)
                .distinct()
                .toList();
        Map<UUID, Facility> byId = facilities.findAll(facilityIds);
        return ResponseEntity.ok(new BorrowerLinkListJson(facilityIds.stream()
                .map(id -> Objects.requireNonNull(byId.get(id)))
                .map(facility ->
                        new BorrowerLinkJson(facility.id(), facility.name()).facilitySecondName(facility.secondName()))
                .toList()));
    }

    @Override
    public ResponseEntity<BorrowerLinkPreviewJson> previewBorrowerLink(UUID facilityId, BorrowerLinkClaimJson claim) {
        Borrower borrower = matched(linkBorrower.check(claimant(facilityId), claim.getName()));
        List<BorrowerLinks.NamedBooking> all = links.bookingsOf(borrower);
        List<BorrowerLinkBookingJson> open = all.stream()
                .filter(BorrowerLinks.NamedBooking::isOpen)
                .map(booking -> new BorrowerLinkBookingJson(
                                booking.name(),
                                WireValues.time(booking.span().start()),
                                WireValues.time(booking.span().end()),
                                BookingStateJson.fromValue(booking.state()))
                        .secondName(booking.secondName()))
                .toList();
        long noShows = all.stream()
                .filter(booking -> booking.state().equals("no_show"))
                .count();
        return ResponseEntity.ok(new BorrowerLinkPreviewJson(
                borrower.groups(), open, all.size() - open.size(), Math.toIntExact(noShows)));
    }

    @Override
    public ResponseEntity<Void> acceptBorrowerLink(UUID facilityId, BorrowerLinkClaimJson claim) {
        matched(linkBorrower.link(claimant(facilityId), claim.getName()));
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> dismissBorrowerLink(UUID facilityId) {
        if (!linkBorrower.dismiss(claimant(facilityId))) {
            throw Refusals.notFound();
        }
        return ResponseEntity.noContent().build();
    }

    private static Borrower matched(LinkBorrower.NameCheck check) {
        return switch (check) {
            case LinkBorrower.NameCheck.Matches(Borrower borrower) -> borrower;
            case LinkBorrower.NameCheck.NoRecord _ -> throw Refusals.notFound();
            case LinkBorrower.NameCheck.Differs _ ->
                throw Refusals.unprocessable("name_differs", "The record has another name", "name");
            case LinkBorrower.NameCheck.Blocked(Duration retryAfter) ->
                throw new ProblemException(new Problem(
                        409, "too_many_names", "Too many wrong names were tried", null, List.of(), retryAfter));
        };
    }

    private UUID resident() {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT);
        return Refusals.onlyResident(caller);
    }

    private LinkBorrower.Claimant claimant(UUID facilityId) {
        UUID residentId = resident();
        return new LinkBorrower.Claimant(residentId, verifiedPhones(residentId), facilityId);
    }

    private List<String> verifiedPhones(UUID residentId) {
        try {
            PartyReachJson reach =
                    identity.getPartyReach("resident:" + residentId).getBody();
            return reach == null
                    ? List.of()
                    : reach.getPeople().stream()
                            .flatMap(person -> Stream.ofNullable(person.getPhone()))
                            .toList();
        } catch (HttpClientErrorException refused) {
            throw new ServiceUnavailable(IDENTITY, refused);
        }
    }
}
