/// The fee that a page shows, the number of people in a search, and the search of a large inventory.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { identify } from '../../../www/keeper/desk/identify.js';
import { categoriesOf, countIn, labelled, matching } from '../../../www/keeper/inventory/stock.js';
import { splitPeople } from '../../../www/resident/borrow/listing/people.js';
import { feeOf } from '../../../www/shared/rates/fee.js';

const yuan = amount => ({ amount, currency: 'CNY' });

// booking-service's RatesAndHallsIT has the same cases.
test('the first matching rate prices each minute', () => {
  const pricing = {
    perHour: yuan(2000),
    rates: [
      { group: 'villagers', perHour: yuan(1000) },
      { days: ['saturday', 'sunday'], perHour: yuan(3500) },
      { from: '22:00', to: '06:00', perHour: yuan(500) },
    ],
  };
  assert.equal(feeOf(pricing, { date: '2027-01-05', time: '10:00', minutes: 120 }), 4000);
  assert.equal(feeOf(pricing, { date: '2027-01-08', time: '21:00', minutes: 240 }), 6500);
  assert.equal(feeOf(pricing, { date: '2027-01-09', time: '10:00', minutes: 120, groups: ['villagers'] }), 2000);
  assert.equal(feeOf(undefined, { date: '2027-01-09', time: '10:00', minutes: 120 }), 0);
});

// booking-service's PricingTest has the same cases.
test('a night belongs to the day on which it begins', () => {
  const hall = { perHour: yuan(2000), rates: [{ days: ['friday'], from: '20:00', to: '02:00', perHour: yuan(8000) }] };
  assert.equal(feeOf(hall, { date: '2027-01-08', time: '22:00', minutes: 240 }), 32000);
  assert.equal(feeOf(hall, { date: '2027-01-07', time: '22:00', minutes: 240 }), 8000);
  assert.equal(feeOf(hall, { date: '2027-01-09', time: '00:00', minutes: 240 }), 20000);
});

test('a member number identifies a borrower, and so does a phone number unless a family shares it', () => {
  const joao = { name: 'João Pereira', number: '102' };
  const rita = { name: 'Rita Pereira' };
  assert.equal(identify('１０２', [rita, joao], []), joao);
  assert.equal(identify('Joao Pereira', [joao], [rita, joao]), joao);
  assert.equal(identify('912 345 678', [joao], []), joao);
  assert.equal(identify('912 345 678', [joao, rita], []), undefined);
  assert.equal(identify('5678', [joao], []), undefined);
  assert.equal(identify('Ana Pereira', [], [joao]), undefined);
});

test('a daily rate counts the days before the return', () => {
  const pricing = { rates: [{ days: ['saturday'], perDay: yuan(900) }, { perDay: yuan(100) }] };
  assert.equal(feeOf(pricing, { date: '2027-01-05', time: '10:00', minutes: (7 * 24 + 8) * 60 }), 1500);
  assert.equal(feeOf(pricing, { date: '2027-01-05', time: '10:00', minutes: 120 }), 100);
});

test('a search names a number of people', () => {
  for (const query of ['room for 15', 'a room for 15 people', '15 人', '15人的活动室', '能坐１５人', 'sala para 15'])
    assert.deepEqual(splitPeople(query), { people: 15, words: '' }, query);
  assert.deepEqual(splitPeople('kitchen for 6'), { people: 6, words: 'kitchen' });
  for (const query of ['room 15', 'bit for 10 mm holes', '人字梯'])
    assert.deepEqual(splitPeople(query), { people: 0, words: query });
});

test('the inventory finds words and whole labels, and counts the states', () => {
  const unit = (code, status = 'on_shelf') => ({ unitId: code, code, status });
  const saw = { name: 'Jig Saw', categories: ['Wood'], units: [unit('1'), unit('2', 'damaged'), unit('3', 'overdue')] };
  const spade = { name: 'Pá', categories: ['Garden', 'Wood'], units: [unit('11')] };
  assert.deepEqual(matching([saw, spade], '1'), [saw]);
  assert.deepEqual(matching([saw, spade], 'wood PA'), [spade]);
  assert.deepEqual(categoriesOf([saw, spade]), [
    ['Wood', 2],
    ['Garden', 1],
  ]);
  assert.deepEqual(labelled(saw, ' 2'), [saw.units[1]]);
  assert.deepEqual(
    ['all', 'on_shelf', 'out', 'overdue', 'damaged'].map(state => countIn([saw], state)),
    [3, 1, 1, 1, 1],
  );
});
