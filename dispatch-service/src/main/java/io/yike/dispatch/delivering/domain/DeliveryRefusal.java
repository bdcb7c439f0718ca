package io.yike.dispatch.delivering.domain;

/// The reason why a command on a delivery is refused.
public enum DeliveryRefusal {
    /// The delivery's state does not allow the command.
    DELIVERY_STATE,
    /// The code is wrong, and the attempt was counted.
    WRONG_CODE,
    /// There were too many wrong attempts; the store or an operator must issue a new code.
    CODE_LOCKED,
    CODE_REQUIRED,
    /// The locker has not reported that the cell was opened.
    CELL_NOT_OPENED,
    PHOTO_REQUIRED,
    /// The delivery has no photo with this id.
    PHOTO_UNKNOWN,
    /// The buyer did not choose to have the bag left at the door, or there is money to collect.
    LEAVING_AT_DOOR_NOT_CHOSEN,
    /// The buyer chose to have the bag left at the door, so it cannot be returned for an absent recipient.
    LEAVE_AT_DOOR_CHOSEN,
    /// The recipient cannot be at fault before the courier has arrived at the door.
    NOT_ARRIVED,
    /// The wait for the recipient is not over, or the chosen time window has not begun.
    TOO_EARLY,
    /// The reported time is before the previous step, too long ago, or in the future.
    HAPPENED_AT_INVALID,
    /// There is no photo or call to show that the recipient could not be reached.
    PHOTO_OR_CALL_REQUIRED,
    /// No position shows the courier at the door; an operator decides.
    NOT_SEEN_AT_DOOR,
    /// The amount due at the door must be collected in full, and by card only where the city allows that.
    MUST_BE_COLLECTED,
    NOTHING_TO_COLLECT,
    /// The bag is age-restricted, and the courier reports that the age was not checked.
    AGE_NOT_CHECKED,
    /// The carrier's time for a correction is over, or another party recorded the step. An operator can correct it.
    CORRECTION_TOO_LATE,
    /// The goods are damaged or the order has ended, so the bag cannot go out again.
    CANNOT_SEND_AGAIN
}
