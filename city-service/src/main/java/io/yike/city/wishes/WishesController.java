package io.yike.city.wishes;

import static io.yike.kit.wire.WireValues.time;

import io.yike.city.rules.Rulebooks;
import io.yike.city.wire.ActingResident;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.city.wishes.MakeWish.Joined;
import io.yike.city.wishes.Wishes.Wish;
import io.yike.contracts.city.api.WishesApi;
import io.yike.contracts.city.model.NewWishJson;
import io.yike.contracts.city.model.WishJson;
import io.yike.contracts.city.model.WishListJson;
import io.yike.contracts.city.model.WishMergeJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Wishes over HTTP. Everybody reads them; nobody learns whose they are.
@RestController
class WishesController implements WishesApi {

    private static final double AROUND = 1_000;

    private final Wishes wishes;
    private final MakeWish makeWish;
    private final ActingResident speakers;
    private final Rulebooks rulebooks;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    WishesController(
            Wishes wishes,
            MakeWish makeWish,
            ActingResident speakers,
            Rulebooks rulebooks,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.wishes = wishes;
        this.makeWish = makeWish;
        this.speakers = speakers;
        this.rulebooks = rulebooks;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<WishListJson> listWishes(
            @Nullable Double lat, @Nullable Double lng, @Nullable String category, Integer limit) {
        return ResponseEntity.ok(
                new WishListJson(wishes.list(Places.coordinate(lat, lng), AROUND, category, limit).stream()
                        .map(WishesController::json)
                        .toList()));
    }

    @Override
    public ResponseEntity<WishJson> makeWish(String idempotencyKey, NewWishJson wish, @Nullable UUID residentId) {
        UUID wisher = speakers.resident(currentCaller.get(), residentId);
        Object said = residentId == null ? wish : List.of(residentId, wish);
        return idempotency.once("makeWish", idempotencyKey, said, WishJson.class, () -> {
            if (rulebooks.rules().find(wish.getCategory()).isEmpty()) {
                throw Refusals.unknownCategory("category");
            }
            return ResponseEntity.status(HttpStatus.CREATED)
                    .body(json(makeWish.make(
                            wisher,
                            wish.getCategory(),
                            Stripped.text(wish.getText(), "text"),
                            Places.coordinate(wish.getPoint()),
                            Boolean.TRUE.equals(wish.getSeparate()))));
        });
    }

    @Override
    public ResponseEntity<WishJson> voteForWish(UUID wishId, @Nullable UUID residentId) {
        return answer(makeWish.vote(wishId, speakers.resident(currentCaller.get(), residentId)));
    }

    @Override
    public ResponseEntity<WishJson> mergeWish(UUID wishId, WishMergeJson merge) {
        currentCaller.get().require(Role.OPERATOR);
        return answer(makeWish.merge(wishId, merge.getInto()));
    }

    private static ResponseEntity<WishJson> answer(Joined joined) {
        return switch (joined) {
            case Joined.Done(Wish wish) -> ResponseEntity.ok(json(wish));
            case Joined.NoSuchWish() -> throw Refusals.notFound();
            case Joined.Closed() -> throw Refusals.notThen("wish_closed", "The wish is closed");
            case Joined.NoOther() -> throw Refusals.rule("wish_unknown", "No such wish", "into");
        };
    }

    private static WishJson json(Wish wish) {
        return new WishJson()
                .wishId(wish.id())
                .category(wish.category())
                .text(wish.text())
                .point(Places.point(wish.point()))
                .votes(wish.votes())
                .state(wish.closedAt() == null ? WishJson.StateEnum.OPEN : WishJson.StateEnum.CLOSED)
                .madeAt(time(wish.madeAt()))
                .projectId(wish.projectId())
                .mergedInto(wish.mergedInto());
    }
}
