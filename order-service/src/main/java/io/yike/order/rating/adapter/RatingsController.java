package io.yike.order.rating.adapter;

import io.yike.contracts.order.api.RatingsApi;
import io.yike.contracts.order.model.NewRatingJson;
import io.yike.contracts.order.model.RatingJson;
import io.yike.contracts.order.model.RatingPageJson;
import io.yike.contracts.order.model.RatingReplyJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.id.Ids;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.rating.PublicText;
import io.yike.order.rating.Rating;
import io.yike.order.rating.Ratings;
import io.yike.order.wire.ChainStores;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RatingsController implements RatingsApi {

    private final Ratings ratings;
    private final OrderAccess access;
    private final ChainStores chainStores;
    private final CurrentCaller currentCaller;
    private final OrderSettings settings;
    private final Ids ids;
    private final Clock clock;

    RatingsController(
            Ratings ratings,
            OrderAccess access,
            ChainStores chainStores,
            CurrentCaller currentCaller,
            OrderSettings settings,
            Ids ids,
            Clock clock) {
        this.ratings = ratings;
        this.access = access;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<RatingJson> getOrderRating(UUID orderId) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.AGENT, Role.OPERATOR);
        return ratings.findOfOrder(access.getAsBuyerOrOperator(orderId, caller).id())
                .map(rating -> ResponseEntity.ok(view(rating)))
                .orElseGet(() -> ResponseEntity.noContent().build());
    }

    @Override
    public ResponseEntity<RatingJson> rateOrder(UUID orderId, NewRatingJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.AGENT);
        Order order = access.getAsBuyer(orderId, caller);
        if (!(order.state() instanceof OrderState.Completed completed)) {
            throw new ProblemException(Problem.conflict("order_not_completed", "The order is not completed"));
        }
        UUID storeId = completed.acceptance().storeId();
        // A clerk who is also a resident counts as the buyer of the counter's orders, but must not rate their
        // own store.
        if (storeId.equals(order.buyer().id()) && caller.is(Role.STORE, storeId)) {
            throw new ProblemException(Problem.notFound());
        }
        requireOutsider(storeId, caller);
        String comment = publicComment(orderId, request);
        Rating newRating = new Rating(ids.next(), storeId, request.getStars(), comment, null, clock.instant());
        Rating stored = ratings.addIfAbsent(orderId, newRating, !order.isTest());
        if (stored.stars() != newRating.stars() || !Objects.equals(stored.comment(), comment)) {
            throw new ProblemException(Problem.conflict("already_rated", "The order is already rated"));
        }
        return ResponseEntity.ok(view(stored));
    }

    @Override
    public ResponseEntity<RatingJson> editRating(UUID ratingId, NewRatingJson sent) {
        Order order = ratedOrder(ratingId);
        requireOutsider(order.state().findStoreId().orElseThrow(), currentCaller.get());
        NewRatingJson request =
                OmittedFields.keep(sent, ratings.find(ratingId).map(this::view).orElse(null));
        return ratings.edit(ratingId, request.getStars(), publicComment(order.id(), request))
                .map(rating -> ResponseEntity.ok(view(rating)))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    @Override
    public ResponseEntity<Void> withdrawRating(UUID ratingId) {
        Order order = ratedOrder(ratingId);
        // The store is the buyer of its counter's orders, but their ratings are the residents'.
        UUID counter = order.buyingStoreId();
        if (counter != null && currentCaller.get().is(Role.STORE, counter)) {
            throw new ProblemException(Problem.notFound());
        }
        ratings.withdraw(ratingId);
        return ResponseEntity.noContent().build();
    }

    /// Returns the rating's order if the caller is its buyer.
    private Order ratedOrder(UUID ratingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.AGENT);
        UUID orderId = ratings.findOrderId(ratingId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        return access.getAsBuyer(orderId, caller);
    }

    /// Rejects a caller who works for the store or its chain.
    private void requireOutsider(UUID storeId, Caller caller) {
        if (chainStores.expand(caller).is(Role.STORE, storeId)) {
            throw new ProblemException(Problem.conflict("own_store", "A store's staff cannot rate it"));
        }
    }

    private @Nullable String publicComment(UUID orderId, NewRatingJson request) {
        String comment = request.getComment();
        if (comment != null && ratings.isTextRemoved(orderId)) {
            throw new ProblemException(Problem.conflict("comment_removed", "An operator has removed the comment"));
        }
        return comment == null ? null : PublicText.masked(comment);
    }

    @Override
    public ResponseEntity<RatingPageJson> listRatings(UUID storeId, @Nullable String cursor, Integer limit) {
        Page<Rating> page = Page.of(
                limit,
                fetchLimit -> ratings.list(storeId, Page.after(cursor), fetchLimit),
                rating -> new Cursor(rating.ratedAt(), rating.id()));
        Ratings.Summary summary = ratings.summary(storeId);
        return ResponseEntity.ok(new RatingPageJson(page.map(this::view), summary.count())
                .averageStars(summary.averageStars())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<RatingJson> replyToRating(UUID ratingId, RatingReplyJson request) {
        currentCaller.get().require(Role.STORE, Role.CHAIN);
        Caller caller = chainStores.expand(currentCaller.get());
        if (ratings.find(ratingId)
                .filter(rating -> caller.is(Role.STORE, rating.storeId()))
                .isEmpty()) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.ok(view(ratings.reply(ratingId, PublicText.masked(request.getText()))));
    }

    @Override
    public ResponseEntity<Void> removeRatingText(UUID ratingId) {
        currentCaller.get().require(Role.OPERATOR);
        if (!ratings.removeText(ratingId)) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.noContent().build();
    }

    private RatingJson view(Rating rating) {
        return new RatingJson(
                        rating.id(),
                        rating.storeId(),
                        rating.stars(),
                        LocalDate.ofInstant(rating.ratedAt(), settings.zone()))
                .comment(rating.comment())
                .reply(rating.reply());
    }
}
