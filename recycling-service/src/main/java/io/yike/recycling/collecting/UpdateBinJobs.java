package io.yike.recycling.collecting;

import io.yike.kit.id.Ids;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.JobBins.JobBin;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.DueBin;
import io.yike.recycling.collecting.domain.Fleet;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.NextChance;
import io.yike.recycling.collecting.domain.VehicleLoads;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.schedules.domain.WorkingDays;
import io.yike.recycling.telemetry.StuckSensors;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Puts due bins into jobs, and takes them out with their last cause. A job holds a point's due bins of one material,
/// as many as one vehicle can take. The bins of a job stay as they are once its crew has set out for it.
///
/// The caller holds the lock for creating jobs. Each method returns the crews whose routes changed.
///
/// A false reading therefore leaves no job behind. Waiting for a second reading instead would let paper bins overflow.
@Component
class UpdateBinJobs {

    private final NewCauses newCauses;
    private final JobBins jobBins;
    private final Jobs jobs;
    private final Stops stops;
    private final Crews crews;
    private final Points points;
    private final StuckSensors stuckSensors;
    private final RecyclingSettings settings;
    private final Ids ids;

    UpdateBinJobs(
            NewCauses newCauses,
            JobBins jobBins,
            Jobs jobs,
            Stops stops,
            Crews crews,
            Points points,
            StuckSensors stuckSensors,
            RecyclingSettings settings,
            Ids ids) {
        this.newCauses = newCauses;
        this.jobBins = jobBins;
        this.jobs = jobs;
        this.stops = stops;
        this.crews = crews;
        this.points = points;
        this.stuckSensors = stuckSensors;
        this.settings = settings;
        this.ids = ids;
    }

    /// The changes of jobs that have lost a cause, or whose urgency is outdated.
    private static final class Review {
        final List<UUID> withdrawn = new ArrayList<>();
        final List<JobBin> removedBins = new ArrayList<>();
        final List<JobBin> changedBins = new ArrayList<>();
        final Map<UUID, Integer> urgencies = new HashMap<>();

        boolean isEmpty() {
            return withdrawn.isEmpty() && urgencies.isEmpty();
        }
    }

    /// Bins that leave a job for a new one.
    private record Split(CollectionJob job, List<UUID> binIds) {}

    /// Most rounds change nothing. The others lock the crews, so that none reports meanwhile, and then look again.
    List<UUID> update(Fleet fleet, Instant now) {
        stuckSensors.update(now);
        if (newCauses.list(fleet, now).isEmpty()) {
            List<JobBins.OpenJob> open = jobBins.listOpen(now);
            if (review(open, fleet, now).isEmpty() && splits(open, fleet, now).isEmpty()) {
                return List.of();
            }
        }
        crews.lockAll();
        List<UUID> changedCrews = new ArrayList<>(add(newCauses.list(fleet, now), now));
        // The reading that has just raised a job may be the first after an emptying.
        stuckSensors.update(now);
        List<JobBins.OpenJob> open = jobBins.listOpen(now);
        Review review = review(open, fleet, now);
        if (!review.isEmpty()) {
            changedCrews.addAll(apply(review, now));
            open = jobBins.listOpen(now);
        }
        for (Split split : splits(open, fleet, now)) {
            jobBins.split(split.job().id(), ids.next(), split.binIds());
            jobBins.reconsider(Map.of(split.job().id(), split.job().urgency()));
        }
        return List.copyOf(changedCrews);
    }

    /// Makes a bin due now, also if its job waits for another attempt.
    List<UUID> request(UUID binId, Instant now) {
        crews.lockAll();
        findJob(binId, now).filter(JobBins.OpenJob::isDelayed).ifPresent(job -> jobs.retry(job.id(), now));
        return add(List.of(new NewCauses.NewCause(binId, Cause.REQUESTED)), now);
    }

    /// Removes the cause. The next [#update] takes the bin out of its job.
    void withdrawRequest(UUID binId, Instant now) {
        crews.lockAll();
        findJob(binId, now)
                .ifPresent(job -> job.bins().stream()
                        .filter(bin -> bin.binId().equals(binId))
                        .forEach(bin -> jobBins.put(List.of(new JobBin(
                                job.id(),
                                binId,
                                bin.causes().stream()
                                        .filter(cause -> cause != Cause.REQUESTED)
                                        .collect(Collectors.toSet()))))));
    }

    private Optional<JobBins.OpenJob> findJob(UUID binId, Instant now) {
        return jobBins.listOpen(now).stream()
                .filter(job -> job.bins().stream().anyMatch(bin -> bin.binId().equals(binId)))
                .findAny();
    }

    private record PointMaterial(UUID pointId, String code) {}

    private List<UUID> add(List<NewCauses.NewCause> found, Instant now) {
        Map<UUID, UUID> jobByBin = new HashMap<>();
        Map<UUID, Set<Cause>> causesByBin = new HashMap<>();
        Map<PointMaterial, UUID> joinable = new HashMap<>();
        for (JobBins.OpenJob job : jobBins.listOpen(now)) {
            for (DueBin bin : job.bins()) {
                jobByBin.put(bin.binId(), job.id());
                causesByBin.put(bin.binId(), new HashSet<>(bin.causes()));
                if (!job.isNext() && !job.isDelayed()) {
                    joinable.put(new PointMaterial(job.pointId(), bin.materialCode()), job.id());
                }
            }
        }
        Map<UUID, Bin> bins =
                points.findBins(found.stream().map(NewCauses.NewCause::binId).toList());
        Map<UUID, UUID> pointIdByNewJobId = new LinkedHashMap<>();
        List<UUID> grownJobs = new ArrayList<>();
        Map<UUID, JobBin> changedBins = new LinkedHashMap<>();
        for (NewCauses.NewCause each : found) {
            UUID jobId = jobByBin.get(each.binId());
            if (jobId == null) {
                Bin bin = Objects.requireNonNull(bins.get(each.binId()));
                var key = new PointMaterial(bin.pointId(), bin.cityMaterial().code());
                jobId = joinable.get(key);
                if (jobId == null) {
                    jobId = ids.next();
                    pointIdByNewJobId.put(jobId, bin.pointId());
                    joinable.put(key, jobId);
                } else {
                    grownJobs.add(jobId);
                }
                jobByBin.put(each.binId(), jobId);
            }
            Set<Cause> causes = causesByBin.computeIfAbsent(each.binId(), _ -> new HashSet<>());
            causes.add(each.cause());
            changedBins.put(each.binId(), new JobBin(jobId, each.binId(), causes));
        }
        jobBins.addJobs(pointIdByNewJobId, DueBin.scheduledUrgency(0), now);
        jobBins.put(changedBins.values());
        return stops.dropPlannedOfJobs(grownJobs);
    }

    private Review review(List<JobBins.OpenJob> open, Fleet fleet, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, settings.zone());
        Map<String, WorkingDays> workingDays = fleet.workingDaysByCode();
        WorkingDays ofNewMaterial = new WorkingDays(Set.of(), Set.of());
        Function<String, NextChance> chances =
                fleet.nextChances(settings.collecting().fillRules(), now, settings.zone());
        var review = new Review();
        for (JobBins.OpenJob job : open) {
            List<JobBin> changed = new ArrayList<>();
            // It stays 0 if no bin has a cause left.
            int urgency = 0;
            for (DueBin bin : job.bins()) {
                Set<Cause> remaining = bin.remainingCauses(chances.apply(bin.materialCode()), today);
                if (!remaining.equals(bin.causes()) || (remaining.isEmpty() && !job.isUnderWay())) {
                    changed.add(new JobBin(job.id(), bin.binId(), remaining));
                }
                for (Cause cause : remaining) {
                    WorkingDays working = workingDays.getOrDefault(bin.materialCode(), ofNewMaterial);
                    urgency = Math.max(urgency, bin.urgency(cause, today, working));
                }
            }
            if (urgency == 0 && !job.isUnderWay()) {
                review.withdrawn.add(job.id());
            } else if (!changed.isEmpty() || (urgency > 0 && urgency != job.urgency())) {
                changed.forEach(
                        bin -> (bin.causes().isEmpty() && !job.isUnderWay() ? review.removedBins : review.changedBins)
                                .add(bin));
                review.urgencies.put(job.id(), urgency == 0 ? job.urgency() : urgency);
            }
        }
        return review;
    }

    private List<UUID> apply(Review review, Instant now) {
        jobs.end(review.withdrawn, JobState.VOID, now);
        jobBins.remove(review.removedBins);
        jobBins.put(review.changedBins);
        jobBins.reconsider(review.urgencies);
        return stops.dropPlannedOfJobs(Stream.concat(
                        review.withdrawn.stream(), review.removedBins.stream().map(JobBin::jobId))
                .toList());
    }

    /// Splits each unplanned job that none of today's vehicles can take whole.
    private List<Split> splits(List<JobBins.OpenJob> open, Fleet fleet, Instant now) {
        List<Crew> working = fleet.workingOn(LocalDate.ofInstant(now, settings.zone()));
        List<UUID> candidates = open.stream()
                .filter(job -> job.bins().size() > 1 && !job.hasStop())
                .map(JobBins.OpenJob::id)
                .toList();
        return jobs.find(candidates).values().stream()
                .flatMap(job -> VehicleLoads.split(job.loads(), working).stream()
                        .skip(1)
                        .map(part -> new Split(
                                job,
                                part.stream().map(CollectionJob.Load::binId).toList())))
                .toList();
    }
}
