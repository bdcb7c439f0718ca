import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { visit } from './visit.js';

const load = visit();
const { letterOf, parsePopulation, percentOf, pointsOf, toneOf, withDistinctNames } =
  await load('city/missing/figures.js');
const { roundedPeople } = await load('shared/estimate.js');
const ESTIMATE = { isPopulationEstimated: true };

test('reads a population as people write it, and refuses what is not one', () => {
  for (const typed of ['40000', ' 40,000 ', '40.000', '40\u00a0000', '40’000', '４００００', '4万', '4.0 万'])
    assert.equal(parsePopulation(typed), 40_000, typed);
  assert.equal(parsePopulation('1,40,000'), 140_000);
  for (const typed of ['', '0', '-5', '40.5', '40,00', '4e4', 'many', '100000001'])
    assert.equal(parsePopulation(typed), undefined, typed);
});

test('rounds only estimated people', () => {
  assert.deepEqual(
    [0, 7, 94, 764, 10_951].map(people => roundedPeople(people, ESTIMATE)),
    [0, 7, 94, 760, 11_000],
  );
  assert.equal(roundedPeople(10_951, {}), 10_951);
});

test('says 100 % only if nobody is left out', () => {
  assert.deepEqual([percentOf(7164, 10_000, ESTIMATE), percentOf(7164, 10_000, {})], [72, 71.6]);
  assert.deepEqual([percentOf(9999, 10_000, ESTIMATE), percentOf(9999, 10_000, {})], [99, 99.9]);
  assert.deepEqual([percentOf(5, 5, ESTIMATE), percentOf(0, 0, {})], [100, 0]);
});

test('decodes outlines and letters the sites', () => {
  assert.deepEqual(pointsOf([41_141_000, -8_617_000, 100, -150]), [
    { lat: 41.141, lng: -8.617 },
    { lat: 41.1411, lng: -8.61715 },
  ]);
  assert.deepEqual([1, 26, 27, 50].map(letterOf), ['A', 'Z', 'AA', 'AX']);
});

test('colours a home by what a study changes for it', () => {
  const gained = { band: 'far', bandAfter: 'near', minutesAfter: 3, site: 1 };
  const nearer = { band: 'within', bandAfter: 'near', minutesAfter: 2 };
  const planned = { band: 'far', bandAfter: 'within', minutesAfter: 7 };
  const homes = [gained, nearer, planned, { band: 'beyond' }, { band: 'unknown' }];
  const tones = colouring => homes.map(home => toneOf(home, colouring)).join(' ');

  assert.equal(tones('today'), 'far within far beyond unknown');
  assert.equal(tones('reach'), 'gained served served left unknown');
  assert.equal(toneOf(nearer, 'walk'), 'gained');
});

test('keeps homes in reach apart from the others without red and green', () => {
  // Dichromats confuse red with green, but keep the axis from blue to yellow, which is b* in CIELAB.
  const yellowness = hex => {
    const [red, green, blue] = hex
      .match(/../g)
      .map(pair => parseInt(pair, 16) / 255)
      .map(value => ((value + 0.055) / 1.055) ** 2.4);
    const y = 0.2126 * red + 0.7152 * green + 0.0722 * blue;
    const z = (0.0193 * red + 0.1192 * green + 0.9505 * blue) / 1.089;
    return 200 * (Math.cbrt(y) - Math.cbrt(z));
  };
  const styles = readFileSync(new URL('../../../www/city/missing/look.css', import.meta.url), 'utf8');
  const of = tones =>
    [...styles.matchAll(new RegExp(`--home-(?:${tones}): #(\\w{6})`, 'g'))].map(([, hex]) => yellowness(hex));
  const [inReach, tooFar] = [of('near|within|gained|served'), of('beyond|far|left')];

  assert.ok(inReach.length >= 8 && tooFar.length >= 5);
  assert.ok(Math.max(...inReach) < 0);
  assert.ok(Math.min(...tooFar) > 35);
});

test('tells places of one name apart by their side, and then by a number', () => {
  const place = (name, lat, lng = 0) => ({ name, point: { lat, lng } });
  const namesOf = (...places) =>
    withDistinctNames(places, (name, side, count) => `${name} ${side} ${count}`).map(each => each.name);

  assert.deepEqual(namesOf(place('Mill', 1), place('Park', 1), place('Mill', 0)), ['Mill 0 0', 'Park', 'Mill 4 0']);
  assert.deepEqual(namesOf(place('A', 0, 5), place('A', 0, 4), place('A', 0, 0)), ['A 2 0', 'A 2 1', 'A 6 0']);
  assert.deepEqual(namesOf(place(undefined, 0), place(undefined, 1)), [undefined, undefined]);
});
