package io.yike.recycling.routes;

/// A vehicle with its crew, for one shift.
///
/// @param start the index of the place where the shift starts
/// @param end the index of the place where it ends
/// @param shiftStart the second of the day at which it starts
/// @param shiftEnd the second by which it must reach `end`
/// @param breakStart the second at which the break starts, wherever the crew is
/// @param breakSeconds the length of the break; 0 for none
public record Vehicle(
        int start,
        int end,
        int shiftStart,
        int shiftEnd,
        int grams,
        int litres,
        int skills,
        int breakStart,
        int breakSeconds) {

    /// Creates a vehicle without a break.
    public Vehicle(int start, int end, int shiftStart, int shiftEnd, int grams, int litres, int skills) {
        this(start, end, shiftStart, shiftEnd, grams, litres, skills, Integer.MAX_VALUE, 0);
    }

    /// Whether the crew has the skills for a job, and the vehicle the room.
    boolean canCarry(Job job) {
        return hasSkills(job.skills()) && grams >= job.grams() && litres >= job.litres();
    }

    boolean hasSkills(int needed) {
        return (skills & needed) == needed;
    }

    /// Returns this vehicle as it is now, but with this room.
    public Vehicle with(DayProblem.Capacity room) {
        return setOut(start, shiftStart, room);
    }

    /// Returns this vehicle as it leaves a place at a working time.
    Vehicle setOut(int place, int leaves, DayProblem.Capacity room) {
        return new Vehicle(place, end, leaves, shiftEnd, room.grams(), room.litres(), skills, breakStart, breakSeconds);
    }

    /// Returns this vehicle with a shift that ends at a working time.
    Vehicle until(int ends) {
        return new Vehicle(
                start, end, shiftStart, (int) timeOfDay(ends), grams, litres, skills, breakStart, breakSeconds);
    }

    Vehicle between(int from, int to) {
        return new Vehicle(from, to, shiftStart, shiftEnd, grams, litres, skills, breakStart, breakSeconds);
    }

    /// Converts an opening time to working time, a clock that stops during the break. The search can then ignore
    /// breaks.
    int opens(int second) {
        return second <= breakStart ? second : Math.max(breakStart, second - breakSeconds);
    }

    /// Converts a closing time to working time.
    int closes(int second) {
        if (second < breakStart) {
            return second;
        }
        return second - breakStart < breakSeconds ? breakStart - 1 : second - breakSeconds;
    }

    /// Returns the end of the shift in working time.
    int shiftEnds() {
        return opens(shiftEnd);
    }

    /// Converts a working time back to the time of day.
    public long timeOfDay(long working) {
        return working < breakStart ? working : working + breakSeconds;
    }

    /// Returns the working time at which a job starts if the vehicle arrives at the working time `arrival`.
    public long begins(Job job, long arrival) {
        return Math.max(opens(job.opens()), arrival);
    }
}
