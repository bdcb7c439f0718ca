import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BALTIMORE, PORTO, visit } from './visit.js';

const plain = (...texts) => texts.join('|').normalize('NFKC');

test('writes distances as the country does', async () => {
  const written = async city => {
    const { distance } = (await visit({ city })('courier/en.js')).default;
    return plain(distance(100), distance(2400));
  };

  assert.equal(await written(BALTIMORE), '330 ft|1.5 mi');
  assert.equal(await written({ country: 'GB' }), '110 yd|1.5 mi');
  assert.equal(await written(PORTO), '100 m|2.4 km');
});

test('writes phone numbers and loads as the country does', async () => {
  const written = async city => {
    const load = visit({ city });
    const { formatPhone } = await load('shared/phone.js');
    const texts = (await load('courier/en.js')).default;
    return [...['+14105550100', '+351222000000'].map(formatPhone), texts.load(2.5, false)].join('|');
  };

  assert.equal(await written(BALTIMORE), '(410) 555-0100|+351222000000|5.5 lb');
  assert.equal(await written(PORTO), '+14105550100|+351222000000|2.5 kg');
});

test('writes Chinese landlines and service numbers as they are dialled', async () => {
  const { formatPhone } = await visit({ city: { country: 'CN' } })('shared/phone.js');

  assert.deepEqual(['+861062780001', '+8657188880000', '+864008123123', '+8613800138000'].map(formatPhone), [
    '010-62780001',
    '0571-88880000',
    '400-812-3123',
    '138 0013 8000',
  ]);
});

test('writes weights and their prices as the country does', async () => {
  const written = async city => {
    const { weight, pricePerWeight } = await visit({ city })('shared/weights.js');
    return plain(weight(480), weight(1250), pricePerWeight({ amount: 2980, currency: city.currency }));
  };

  assert.equal(await written({ currency: 'CNY' }), '480 g|1.25 kg|¥14.90/500 g');
  assert.equal(await written(PORTO), '480 g|1.25 kg|€29.80/kg');
  assert.equal(await written(BALTIMORE), '1.06 lb|2.76 lb|$13.52/lb');
});

test('rounds the price of a weight half up', async () => {
  const { priceOfWeight } = await visit({ city: PORTO })('shared/weights.js');

  const prices = [249, 250, 251].map(grams => priceOfWeight({ amount: 102, currency: 'EUR' }, grams).amount);

  assert.deepEqual(prices, [25, 26, 26]);
});

test('charges whole pounds at exactly the price per pound', async () => {
  const { priceOfWeight } = await visit({ city: BALTIMORE })('shared/weights.js');
  const perKilogram = { amount: 2423, currency: 'USD' };

  assert.deepEqual(
    [454, 907, 4536].map(grams => priceOfWeight(perKilogram, grams).amount),
    [1099, 2198, 10_990],
  );
});
