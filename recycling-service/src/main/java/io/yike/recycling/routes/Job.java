package io.yike.recycling.routes;

import java.util.Comparator;

/// A load to collect at a place.
///
/// @param place an index into the problem's matrices
/// @param opens the first second at which the work may start
/// @param closes the last second at which it may start
/// @param serviceSeconds the duration of the work
/// @param skills a bit mask of the skills that the vehicle's crew needs
/// @param urgency at least 1; if not all jobs of a priority fit, less urgent ones are left out
public record Job(
        int place,
        int opens,
        int closes,
        int serviceSeconds,
        int grams,
        int litres,
        int skills,
        int urgency,
        Priority priority) {

    /// Orders the jobs, with the one that must least be left out first.
    static final Comparator<Job> MOST_URGENT_FIRST =
            Comparator.comparing(Job::priority).thenComparingInt(Job::urgency).reversed();

    public Job {
        if (serviceSeconds < 0 || grams < 0 || litres < 0 || urgency < 1) {
            throw new IllegalArgumentException("A job needs a non-negative time, weight and volume, and urgency >= 1");
        }
    }

    /// Creates a routine job.
    public Job(int place, int opens, int closes, int serviceSeconds, int grams, int litres, int skills, int urgency) {
        this(place, opens, closes, serviceSeconds, grams, litres, skills, urgency, Priority.ROUTINE);
    }

    /// Creates a routine job with urgency 1.
    public Job(int place, int opens, int closes, int serviceSeconds, int grams, int litres, int skills) {
        this(place, opens, closes, serviceSeconds, grams, litres, skills, 1);
    }

    Job at(int other) {
        return new Job(other, opens, closes, serviceSeconds, grams, litres, skills, urgency, priority);
    }
}
