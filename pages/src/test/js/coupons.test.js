import assert from 'node:assert/strict';
import { test } from 'node:test';
import { visit } from './visit.js';

const yuan = amount => ({ amount, currency: 'CNY' });
const VOUCHER = { voucher: true, amount: yuan(1000), minimum: yuan(5000) };
const LINES = [
  { sku: 'rice', quantity: 1, unitPrice: yuan(4000) },
  { sku: 'milk', quantity: 2, unitPrice: yuan(1000) },
];
const terms = () => visit()('shared/coupons/terms.js');

test('a coupon applies from its minimum on', async () => {
  const { obstacleText } = await terms();

  assert.equal(obstacleText(VOUCHER, { goodsTotal: yuan(5000) }), '');
  assert.equal(obstacleText(VOUCHER, { goodsTotal: yuan(4999) }), 'Add ¥0.01 for ¥10.00 off');
});

test('missing pieces do not count towards the minimum', async () => {
  const { lackingAmount } = await terms();
  const lacking = (...missing) => lackingAmount(VOUCHER, { goodsTotal: yuan(6000), lines: LINES, missing });

  assert.equal(lacking({ sku: 'milk', quantity: 1 }), 0);
  assert.equal(lacking({ sku: 'milk', quantity: 2 }), 1000);
  assert.equal(lacking({ sku: 'rice', quantity: 1 }, { sku: 'milk', quantity: 1 }), 4000);
});

test('missing pieces lose their share of the discount', async () => {
  const { reducedText } = await terms();
  const quote = (...missing) => ({ goodsTotal: yuan(6000), lines: LINES, missing });

  assert.match(reducedText(VOUCHER, quote({ sku: 'milk', quantity: 1 })), /the discount is about ¥8\.33\.$/);
  assert.equal(reducedText(VOUCHER, quote()), '');
  assert.equal(reducedText(undefined, quote({ sku: 'milk', quantity: 1 })), '');
});

test("only a store's own coupon applies to alcohol and tobacco", async () => {
  const { obstacleText } = await terms();
  const quote = { goodsTotal: yuan(6000), ageRestricted: true };

  assert.match(obstacleText(VOUCHER, quote), /goods with an age limit/);
  assert.equal(obstacleText({ ...VOUCHER, voucher: false }, quote), '');
});

test("a festival's dates are its open days, in order", async () => {
  const { datesText } = await visit()('shared/coupons/festival.js');
  const day = (date, ...openings) => ({ date, openings });
  const hours = { from: '09:00', to: '21:00' };
  const dates = (...exceptions) => datesText({ hours: { exceptions } });

  assert.match(dates(day('2027-05-05', hours), day('2027-05-06'), day('2027-05-03', hours)), /3 May – Wed,? 5 May$/);
  assert.match(dates(day('2027-05-03', hours)), /^Mon,? 3 May$/);
});
