// Runs the Odoo connector between a running demo and a stand-in for Odoo. Each step starts the connector again.
//
// Usage, in a folder that has the SDK installed: node day.js URL
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {setTimeout as pause} from 'node:timers/promises';
import {promisify} from 'node:util';
import {Yike} from '@yike/sdk';
import {startOdoo} from './stand-in.js';

const [platform] = process.argv.slice(2);
const demo = await (await fetch(`${platform}/docs/demo`)).json();
/** @type {(clientId: string, clientSecret: string) => Yike} */
const connect = (clientId, clientSecret) => new Yike({platform, clientId, clientSecret});
const [operator, buyer] = [demo.operator, demo.platform].map((login) => connect(...login.split(':')));

// Outside the demo district, so that no simulated clerk takes the orders.
const place = {point: {lat: 31.7, lng: 120.9}, address: '3 Mill Road'};
const days = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ');
const hours = {weekly: days.map((day) => ({day, opens: '00:00', closes: '24:00'}))};
const {id: store} = await operator.stores.registerStore({
  name: 'Grocery',
  ...place,
  timeZone: 'Asia/Shanghai',
  hours,
  reach: {radiusMetres: 1000},
  ownDelivery: 'always',
});
const client = await operator.clients.createClient({name: 'Odoo', roles: ['store'], parties: [`store:${store}`]});
const clerk = connect(client.clientId, client.clientSecret);

const usual = {
  type: 'consu',
  is_storable: true,
  active: true,
  available_in_pos: true,
  taxes_id: [1],
  lst_price: 10,
  currency_id: [1, 'CNY'],
};
const milk = {...usual, id: 1, default_code: 'MILK', display_name: 'Milk', uom_id: [1, 'Units'], qty_available: 24};
const apples = {...usual, id: 2, default_code: 'MAÇÃ', display_name: 'Apples', uom_id: [2, 'kg'], qty_available: 12.5};
const odoo = await startOdoo([milk, apples]);

const env = {
  YIKE_URL: platform,
  YIKE_CLIENT_ID: client.clientId,
  YIKE_CLIENT_SECRET: client.clientSecret,
  YIKE_STORE_ID: store,
  ODOO_URL: odoo.url,
};
const synchronise = () =>
  promisify(execFile)(
    process.execPath,
    ['node_modules/@yike/sdk/examples/odoo-connector.js', `${store}.json`, '--once'],
    {env},
  );
const item = () => clerk.items.getItem(store, 'MILK');

/** @type {(step: string, pieces: number) => Promise<void>} */
async function expectStock(step, pieces) {
  await synchronise();
  assert.deepEqual([milk.qty_available, (await item()).available], [pieces, pieces], step);
  console.log(`${step}: ${pieces} in both`);
}

/** @param {string} method the call after which the connector dies */
async function crashAfter(method) {
  odoo.losesResponseOf = method;
  await assert.rejects(synchronise);
  odoo.losesResponseOf = '';
}

/** @param {() => Promise<any>} attempt repeated until it succeeds with a value */
async function until(attempt) {
  for (let left = 120; left; left--) {
    const value = await attempt().catch(() => undefined);
    if (value) return value;
    await pause(500);
  }
  return (await attempt()) || assert.fail(`Timed out: ${attempt}`);
}

/** @param {number} quantity */
async function order(quantity) {
  const wish = {
    onlyStoreId: store,
    fulfilment: 'delivery',
    lines: [{sku: 'MILK', quantity, unitPrice: (await item()).price}],
  };
  await until(async () => (await buyer.quotes.createQuote({...wish, destination: place.point})).serviceable);
  const {orderId} = await buyer.orders.placeOrder({
    ...wish,
    payment: {method: 'cash'},
    destination: place,
    recipient: {name: 'Lin', phone: '+8613800000000'},
  });
  return until(async () => (await clerk.offers.listOffers(store, {orderId})).items[0]);
}

await expectStock('first load', 24);
assert.equal((await clerk.items.getItem(store, 'odoo-2')).onHand, 12_500);

await operator.items.updateItem(store, 'odoo-2', {licence: 'food'});
milk.qty_available -= 3;
apples.lst_price = 20;
await expectStock('a sale at the till, and a new price', 21);
const {price, licence} = await clerk.items.getItem(store, 'odoo-2');
assert.deepEqual([price.amount, licence], [2120, 'food']);

const {id: offer, orderId} = await order(4);
await clerk.offers.acceptOffer(offer, {});
await clerk.offers.markReady(offer, {});
const {deliveryId} = await until(async () => (await clerk.dispatchDeliveries.listDeliveries({orderId})).items[0]);
const bag = async () => ({bagCode: (await clerk.codes.getBagCode(deliveryId)).code});
await until(async () => clerk.dispatchDeliveries.pickUp(deliveryId, await bag()));
await until(async () => (await item()).reserved === 0);
await crashAfter('create');
await crashAfter('check');
await expectStock('a bag leaves, and the connector crashes twice', 17);

await clerk.orders.cancelOrder(orderId, {reason: 'other'});
await until(async () => clerk.dispatchDeliveries.returnDelivery(deliveryId, await bag()));
await until(() => clerk.returnedBags.restockBag(offer, {lines: [{line: 1, sku: 'MILK'}]}).then(() => true));
await expectStock('the bag comes back', 21);
assert.deepEqual(
  odoo.records['pos.order'].map((each) => each.amount_total),
  [42.4, -42.4],
);

await clerk.offers.declineOffer((await order(1)).id, {reason: 'item_sold_out'});
await crashAfter('button_validate');
await expectStock('the clerk finds no milk', 0);
milk.qty_available += 12;
await expectStock('a delivery', 12);
