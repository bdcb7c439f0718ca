package io.yike.recycling.collecting.domain;

/// The state of a collection job.
public enum JobState {
    OPEN,
    COLLECTED,
    /// The crew refused a pickup or had no access to it. A point's job stays open instead.
    REFUSED,
    /// The pickup ended without this job, for example by cancellation or timeout, or the bins are no longer due.
    VOID
}
