package io.yike.order.coupons;

import io.yike.kit.http.EntityTag;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.coupons.domain.Campaign;
import java.time.Clock;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Changes the settings of a campaign.
@Component
public class EditCampaign {

    private final Campaigns campaigns;
    private final Clock clock;

    EditCampaign(Campaigns campaigns, Clock clock) {
        this.campaigns = campaigns;
        this.clock = clock;
    }

    /// Applies the edit under the campaign's lock. A retried request finds its settings saved, and changes nothing.
    ///
    /// @throws ProblemException if the campaign has another version than `ifMatch`
    @Transactional
    public void edit(UUID campaignId, String ifMatch, Function<Campaign, Campaign.Settings> edit) {
        Campaign before = campaigns.lock(campaignId, clock.instant());
        Campaign.Settings edited = edit.apply(before);
        if (edited.equals(before.settings())) {
            return;
        }
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw new ProblemException(Problem.stale("campaign"));
        }
        campaigns.save(campaignId, edited);
    }
}
