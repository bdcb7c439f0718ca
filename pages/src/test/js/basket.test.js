import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newDevice, visit } from './visit.js';

const yuan = amount => ({ amount, currency: 'CNY' });
const MILK = { sku: 'milk', name: 'Milk', price: yuan(1250) };
const TEA = { sku: 'tea', name: 'Tea', price: yuan(650) };
const PORK = { sku: 'pork', name: 'Pork', price: yuan(2980) };
const LOCKER = { facilityId: 'f', name: 'North gate' };
const inHours = hours => new Date(Date.now() + hours * 3_600_000).toISOString();
const linesOf = cart => cart.basket.lines.map(line => `${line.quantity} ${line.sku}`);

/** Opens the shop as a resident, or as a guest if `user` is empty. */
async function openCart({
  device = newDevice(),
  user = 'ana',
  ways = [],
  roundId = '',
  isAgent = false,
  api = {},
} = {}) {
  device.localStorage.removeItem('kept person');
  const session = async () =>
    user ? Response.json({ subject: user, roles: [], parties: [], ways }) : Response.json({}, { status: 401 });
  const fetch = async path => (api[path.split('?')[0]] ? Response.json(api[path.split('?')[0]]) : session());
  const load = visit({ device, fetch });
  await (await load('resident/offline.js')).loadCurrentUser();
  Object.assign((await load('resident/shared/frame.js')).me, { id: user, isAgent });
  const cart = await load('resident/shop/basket.js');
  cart.scope.roundId = roundId;
  cart.openBasket();
  return { ...cart, load };
}

test('adds up pieces and weighed goods', async () => {
  const cart = await openCart();
  assert.equal(cart.basketTotal(), null);

  cart.setQuantity(MILK, 2);
  cart.setWeight(PORK, 750);

  assert.equal(cart.pieceCount(), 3);
  assert.deepEqual(cart.basketTotal(), yuan(2500 + 2235));
});

test("pins specials and a store's own goods, and keeps two stores' item numbers apart", async () => {
  const cart = await openCart();
  cart.setQuantity({ ...MILK, storeId: 'a' }, 1);
  cart.plan.supplies.set('a milk', { seller: { storeId: 'b' }, storeSku: '7' });
  cart.setQuantity({ ...MILK, sku: '7', storeId: 'b', price: yuan(900), formerPrice: yuan(1250) }, 2);
  cart.setQuantity({ sku: '1001', name: 'Noodles', storeId: 'a' }, 1);
  cart.scope.storeId = 'b';
  cart.setQuantity({ sku: '1001', name: 'Gourd', storeId: 'b' }, 1);
  cart.setQuantity(cart.basket.lines[1], 3);

  assert.deepEqual(
    cart.basket.lines.map(line => `${line.quantity} ${line.name} ${line.storeId} ${line.isPinned}`),
    ['2 Milk b true', '3 Noodles a false', '1 Gourd b true'],
  );
});

test('opens and changes a cart that release 0.5.0 stored', async () => {
  const device = newDevice();
  const lines = [
    { ...MILK, storeId: 'a', quantity: 2 },
    { ...PORK, quantity: 1, grams: 750 },
  ];
  device.localStorage.setItem('kept basket ana', JSON.stringify({ lines, fulfilment: 'delivery', method: 'cash' }));
  const cart = await openCart({ device });

  cart.setWeight({ ...PORK, storeId: 'a' }, 500);

  assert.deepEqual(linesOf(cart), ['2 milk', '1 pork']);
  assert.deepEqual(cart.basketTotal(), yuan(2500 + 1490));
});

test('has no total while a price is unknown', async () => {
  const cart = await openCart();

  cart.setQuantity(MILK, 1);
  cart.setQuantity({ sku: 'eggs', name: 'Eggs' }, 1);

  assert.equal(cart.basketTotal(), null);
});

test('limits a line, and removes it at zero', async () => {
  const cart = await openCart();
  cart.setQuantity(MILK, 1);
  cart.setWeight(PORK, 500);

  cart.setQuantity(MILK, 100);
  cart.setWeight(PORK, 100_001);
  assert.deepEqual([cart.countOf(MILK), cart.gramsOf(PORK)], [99, 100_000]);

  cart.setQuantity(MILK, 0);
  cart.setWeight(PORK, -250);
  assert.deepEqual(linesOf(cart), []);
});

test('keeps a cart for each resident and each group buy', async () => {
  const device = newDevice();
  (await openCart({ device })).setQuantity(MILK, 2);

  assert.deepEqual(linesOf(await openCart({ device, user: 'rui' })), []);
  assert.deepEqual(linesOf(await openCart({ device, roundId: 'r1' })), []);
  assert.deepEqual(linesOf(await openCart({ device })), ['2 milk']);
});

test("merges a guest's cart once at the login, but not into an agent's", async () => {
  const device = newDevice();
  const own = await openCart({ device });
  own.setQuantity(MILK, 2);
  own.setQuantity(TEA, 1);
  (await openCart({ device, user: '' })).setQuantity(MILK, 5);

  assert.deepEqual(linesOf(await openCart({ device, user: 'rui', isAgent: true })), []);
  assert.deepEqual(linesOf(await openCart({ device })), ['1 tea', '5 milk']);
  assert.deepEqual(linesOf(await openCart({ device, user: '' })), []);
});

test('drops a stored time slot that has begun', async () => {
  const device = newDevice();
  const reopenedWith = async window => {
    const cart = await openCart({ device });
    cart.basket.window = window;
    cart.saveBasket();
    return (await openCart({ device })).basket.window;
  };
  const later = { start: inHours(1), end: inHours(2) };

  assert.deepEqual(await reopenedWith(later), later);
  assert.equal(await reopenedWith({ start: inHours(-1), end: inHours(1) }), null);
});

test('falls back to cash at the door when the city stops taking online payments', async () => {
  const device = newDevice();
  const choices = ({ basket }) => [basket.method, basket.locker, basket.isLeft];
  const cart = await openCart({ device, ways: ['stripe'] });
  Object.assign(cart.basket, { method: 'provider', locker: LOCKER, isLeft: true });
  cart.saveBasket();

  assert.deepEqual(choices(await openCart({ device, ways: ['stripe'] })), ['provider', LOCKER, true]);
  assert.deepEqual(choices(await openCart({ device })), ['cash', null, false]);
});

test('a pickup has neither the slot nor the card terminal of a delivery', async () => {
  const { basket, chooseFulfilment } = await openCart();
  Object.assign(basket, { method: 'card_at_door', window: { start: inHours(1), end: inHours(2) } });

  chooseFulfilment('pickup');

  assert.deepEqual([basket.method, basket.window], ['cash', null]);
});

test('keeps the lines of a second order, the way to pay and the note', async () => {
  const cart = await openCart();
  cart.setQuantity(MILK, 1);
  cart.setQuantity(TEA, 1);
  Object.assign(cart.basket, { method: 'credit', note: 'Ring twice', isAgeConfirmed: true });

  cart.emptyBasket('o1', cart.basket.lines.slice(1));

  const { method, note, isAgeConfirmed, afterOrderId } = cart.basket;
  assert.deepEqual(linesOf(cart), ['1 tea']);
  assert.deepEqual([method, note, isAgeConfirmed, afterOrderId], ['credit', 'Ring twice', false, 'o1']);
});

test("ordering again joins an item's scale labels, and keeps a refusal of substitutes", async () => {
  const cart = await openCart();
  cart.setQuantity(TEA, 1);

  (await cart.load('resident/shop/reorder.js')).fillFromOrder({
    fulfilment: 'pickup',
    lines: [
      { sku: 'pork', quantity: 1, weightGrams: 500, unitPrice: yuan(1490) },
      { sku: 'pork', quantity: 1, weightGrams: 250, unitPrice: yuan(745) },
      { sku: 'milk', quantity: 2, unitPrice: yuan(1250), substitution: 'refused' },
    ],
  });

  assert.deepEqual(linesOf(cart), ['1 pork', '2 milk']);
  assert.equal(cart.gramsOf(PORK), 750);
  assert.deepEqual(cart.basketTotal(), yuan(2235 + 2500));
  assert.deepEqual(
    cart.basket.lines.map(line => line.isExact),
    [false, true],
  );
});

test('choosing an address ends a pickup, except in a round', async () => {
  for (const [roundId, expected] of [
    ['', 'delivery'],
    ['r1', 'pickup'],
  ]) {
    const cart = await openCart({ roundId });
    cart.chooseFulfilment('pickup');

    cart.chooseDelivery();

    assert.equal(cart.basket.fulfilment, expected);
  }
});

test("shows another store's special price, unless that store supplies it later", async () => {
  const { productsOf } = await (await openCart()).load('resident/shop/catalogue.js');
  const shown = (own, special) => {
    const specialElsewhere = { storeId: 's2', sku: '7', price: yuan(960), availability: special };
    const size = { ...MILK, storeId: 's1', availability: own, specialElsewhere };
    const [{ storeId, sku, price }] = productsOf({ items: [{ sizes: [size] }] })[0].sizes;
    return `${storeId} ${sku} ${price.amount}`;
  };

  assert.deepEqual(
    [shown('now', 'now'), shown('later', 'later'), shown('sold_out', 'later'), shown('now', 'later')],
    ['s2 7 960', 's2 7 960', 's2 7 960', 's1 milk 1250'],
  );
});

test("another store's item with the SKU of a programme's goods still has a minimum order", async () => {
  const api = {
    '/v1/allowances': { items: [{ programmeId: 'p', storeIds: ['a'], goods: [{ sku: 'tea' }] }] },
    '/v1/delivery-fee': { fee: yuan(400), minimumOrder: yuan(1000) },
  };
  const lackingAt = async storeId => {
    const cart = await openCart({ api });
    const { belowMinimumBy } = await cart.load('resident/shop/cart-total.js');
    const { refresh } = await cart.load('resident/shared/cache.js');
    cart.setQuantity({ ...TEA, storeId }, 1);
    cart.plan.supplies.set(`${storeId} tea`, { seller: { storeId, distanceMetres: 500 } });
    // The first call requests the fee, and the second the programmes.
    for (let call = 0; call < 2; call++) {
      belowMinimumBy();
      await refresh();
    }
    return belowMinimumBy();
  };

  assert.equal(await lackingAt('a'), undefined);
  assert.deepEqual(await lackingAt('b'), yuan(350));
});
