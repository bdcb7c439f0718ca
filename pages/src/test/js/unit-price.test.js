import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BALTIMORE, PORTO, visit } from './visit.js';

const priceIn = async (city, currency) => {
  const { unitPrice } = await visit({ city })('shared/unit-price.js');
  return (size, amount, unit) => unitPrice({ size, unit, price: { amount, currency } }).replace(/[^\d.,/a-z]/g, '');
};

test('prices a pack per kilogram or litre', async () => {
  const price = await priceIn(PORTO, 'EUR');

  assert.deepEqual(
    [price('250 g', 239), price('1,5 l', 69), price('6 x 0,33 L', 594), price('2.000 g', 198), price('0,750 l', 699)],
    ['9.56/kg', '0.46/l', '3.00/l', '0.99/kg', '9.32/l'],
  );
  assert.deepEqual([price('330ml×6罐', 594), price('500克/袋', 100)], ['3.00/l', '2.00/kg']);
});

test('gives no price for a size that is no weight or volume, or for weighed goods', async () => {
  const price = await priceIn(PORTO, 'EUR');

  for (const size of [undefined, 'Bund', '10 Stk', '8 Rollen', '0 g', '200-300 g', '12 fl oz', '1 constructor'])
    assert.equal(price(size, 100), '', size);
  assert.equal(price('250 g', 100, 'weight'), '');
});

test('prices a pack per pound in the United States', async () => {
  assert.equal((await priceIn(BALTIMORE, 'USD'))('8 oz', 349), '6.98/lb');
});

test('gives no unit price that repeats the price', async () => {
  const price = await priceIn(PORTO, 'EUR');

  assert.deepEqual([price('1 kg', 199), price('1000 ml', 99), price('4 x 250 g', 199)], ['', '', '']);
  assert.equal((await priceIn(BALTIMORE, 'USD'))('16 oz', 349), '');
});
