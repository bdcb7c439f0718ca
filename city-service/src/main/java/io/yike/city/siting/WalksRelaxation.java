package io.yike.city.siting;

import java.util.Arrays;
import java.util.stream.IntStream;

/// What everybody has to walk at least, whichever sites are open: "everybody has one site" is no longer asked for, but
/// rewarded, and the rewards are bettered step by step.
final class WalksRelaxation {

    private static final double MOMENTUM = 0.6;
    private static final int IN_VAIN = 20;

    private final Walks walks;
    private final int sites;
    private final double[] rewards;
    private final double[] direction;
    private final int[] count;
    private final double[] gains;
    private final int[] order;
    private double[] bestRewards;
    private double bound;
    private double pace = 1;
    private int inVain;

    /// Begins at the rewards that the sites which are open now suggest.
    WalksRelaxation(Walks walks, int sites) {
        this.walks = walks;
        this.sites = sites;
        this.rewards = walks.rewards();
        this.bestRewards = rewards.clone();
        this.direction = new double[rewards.length];
        this.count = new int[rewards.length];
        this.gains = new double[walks.sites()];
        this.order = new int[gains.length];
        for (int site = 0; site < order.length; site++) {
            order[site] = site;
        }
    }

    double bound() {
        return bound;
    }

    boolean isStill() {
        return pace < 0.002;
    }

    /// One step towards a total that is known to be reached; returns the sites that it would open.
    int[] step(long known) {
        double now = choose();
        Arrays.fill(count, 0);
        for (int i = 0; i < sites; i++) {
            walks.count(order[i], rewards, count);
        }
        if (now > bound + 1e-7 * bound) {
            inVain = 0;
        } else if (++inVain >= IN_VAIN) {
            pace /= 2;
            inVain = 0;
        }
        if (now > bound) {
            bound = now;
            bestRewards = rewards.clone();
        }
        double length = 0;
        for (int point = 0; point < rewards.length; point++) {
            direction[point] = 1 - count[point] + MOMENTUM * direction[point];
            length += direction[point] * direction[point];
        }
        double step = length == 0 ? 0 : pace * Math.max(0, known - now) / length;
        for (int point = 0; point < rewards.length; point++) {
            rewards[point] = Math.clamp(rewards[point] + step * direction[point], 0, walks.most(point));
        }
        return Arrays.copyOf(order, sites);
    }

    private double choose() {
        for (int site = 0; site < gains.length; site++) {
            gains[site] = walks.gain(site, rewards);
        }
        Selection.highest(order, gains, sites);
        double now = Arrays.stream(rewards).sum();
        for (int i = 0; i < sites; i++) {
            now -= gains[order[i]];
        }
        return now;
    }

    /// The sites that can be part of a choice with a lower total than this.
    int[] possible(long known) {
        System.arraycopy(bestRewards, 0, rewards, 0, rewards.length);
        double now = choose();
        double lowest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < sites; i++) {
            lowest = Math.min(lowest, gains[order[i]]);
        }
        double least = lowest - (known - now);
        return IntStream.range(0, gains.length)
                .filter(site -> gains[site] >= least)
                .toArray();
    }
}
