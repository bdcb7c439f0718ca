// Keeps an Odoo 19 till and a Yike store in step. Odoo owns names, prices and stock. What Yike sells, takes back or
// writes off is booked in Odoo. Run one connector for each store; it may be stopped at any moment.
//
// Usage: node odoo-connector.js STATE_FILE [--once]
// Environment: YIKE_URL, YIKE_CLIENT_ID, YIKE_CLIENT_SECRET, YIKE_STORE_ID, ODOO_URL, ODOO_KEY
import {existsSync, readFileSync, renameSync, writeFileSync} from 'node:fs';
import {setTimeout as pause} from 'node:timers/promises';
import {ProblemError, Yike} from '@yike/sdk';

/** @typedef {import('@yike/sdk').StockChange} StockChange */
/** @typedef {Record<string, any>} Product Odoo's record, with `tax`, `addedTax` and `scale` */

const {YIKE_URL, YIKE_CLIENT_ID, YIKE_CLIENT_SECRET, YIKE_STORE_ID: store, ODOO_URL, ODOO_KEY} = process.env;
const [stateFile, once] = process.argv.slice(2);
const yike = new Yike({platform: YIKE_URL, clientId: YIKE_CLIENT_ID, clientSecret: YIKE_CLIENT_SECRET});
const CENTS = 100;

/** @type {{cursor?: string, skus: Record<number, string>, sent: Record<string, Record<string, unknown>>}} */
const state = existsSync(stateFile) ? JSON.parse(readFileSync(stateFile, 'utf8')) : {skus: {}, sent: {}};

function saveState() {
  writeFileSync(`${stateFile}.new`, JSON.stringify(state));
  renameSync(`${stateFile}.new`, stateFile);
}

/** @type {(model: string, method: string, values: object) => Promise<any>} */
async function odoo(model, method, values) {
  const response = await fetch(`${ODOO_URL}/json/2/${model}/${method}`, {
    method: 'POST',
    headers: {Authorization: `bearer ${ODOO_KEY}`, 'Content-Type': 'application/json'},
    body: JSON.stringify(values),
    signal: AbortSignal.timeout(120_000),
  });
  if (!response.ok) throw new Error(`Odoo refused ${model}.${method}: ${(await response.text()).slice(0, 300)}`);
  return response.json();
}

/** @type {(model: string, equal: object, fields: string) => Promise<any[]>} */
const search = (model, equal, fields) =>
  odoo(model, 'search_read', {
    domain: Object.entries(equal).map(([name, value]) => [name, '=', value]),
    fields: fields.split(' '),
    context: {active_test: false, display_default_code: false},
  });
/** @type {(model: string, values: object, context?: object) => Promise<number>} */
const create = async (model, values, context = {}) => (await odoo(model, 'create', {vals_list: [values], context}))[0];

/** @returns {Promise<Map<string, Product>>} by SKU, which stays the same if Odoo's reference changes */
async function readProducts() {
  const taxes = await search('account.tax', {}, 'amount price_include');
  const fields = 'display_name default_code barcode lst_price currency_id taxes_id uom_id categ_id qty_available';
  const products = new Map();
  for (const product of await search(
    'product.product',
    {type: 'consu'},
    `${fields} is_storable active available_in_pos`,
  )) {
    const code = product.default_code || '';
    state.skus[product.id] ??=
      /^[A-Za-z0-9][\w.:-]{0,63}$/.test(code) && !Object.values(state.skus).includes(code)
        ? code
        : `odoo-${product.id}`;
    const own = taxes.filter((each) => product.taxes_id.includes(each.id));
    const tax = own.reduce((sum, each) => sum + each.amount, 0);
    const addedTax = own.reduce((sum, each) => sum + (each.price_include ? 0 : each.amount), 0);
    // Yike counts weighed goods in grams.
    products.set(state.skus[product.id], {...product, tax, addedTax, scale: product.uom_id[1] === 'kg' ? 1000 : 1});
  }
  return products;
}

/** @type {(product: Product, change: StockChange, name: string) => Promise<void>} */
async function ringUp(product, change, name) {
  const [begun] = await search('pos.order', {floating_order_name: name}, 'state');
  if (begun && begun.state !== 'draft') return;
  const [session] = await search('pos.session', {state: 'opened'}, 'payment_method_ids');
  if (!session) throw new Error('The till has no open session');
  const qty = -change.delta / product.scale;
  const total = (Math.sign(qty) * change.total.amount) / CENTS;
  const net = Math.round((total * CENTS) / (1 + product.tax / 100)) / CENTS;
  const prices = {
    price_unit: total / qty / (1 + product.addedTax / 100),
    price_subtotal: net,
    price_subtotal_incl: total,
  };
  const lines = [[0, 0, {product_id: product.id, qty, tax_ids: [[6, 0, product.taxes_id]], ...prices}]];
  const sums = {amount_total: total, amount_tax: total - net, amount_paid: 0, amount_return: 0};
  const id =
    begun?.id ?? (await create('pos.order', {session_id: session.id, floating_order_name: name, lines, ...sums}));
  const context = {active_id: id, active_ids: [id]};
  const payment = {
    amount: total,
    payment_method_id: Number(process.env.ODOO_PAYMENT_METHOD ?? session.payment_method_ids[0]),
  };
  await odoo('pos.make.payment', 'check', {ids: [await create('pos.make.payment', payment, context)], context});
}

/** @type {(product: Product, change: StockChange, name: string) => Promise<void>} */
async function correctStock(product, change, name) {
  const [begun] = await search('stock.picking', {origin: name}, 'state');
  if (begun?.state === 'done') return;
  const [warehouse] = await search('stock.warehouse', {}, 'lot_stock_id int_type_id');
  const [loss] = await search('stock.location', {usage: 'inventory'}, 'id');
  const [shelf] = warehouse.lot_stock_id;
  const way = {location_id: change.delta < 0 ? shelf : loss.id, location_dest_id: change.delta < 0 ? loss.id : shelf};
  const quantity = Math.abs(change.delta) / product.scale;
  const move = {product_id: product.id, product_uom_qty: quantity, quantity, picked: true, ...way};
  const transfer = {origin: name, picking_type_id: warehouse.int_type_id[0], move_ids: [[0, 0, move]], ...way};
  await odoo('stock.picking', 'button_validate', {ids: [begun?.id ?? (await create('stock.picking', transfer))]});
}

/** Books one page of Yike's changes in Odoo, and returns whether there may be more. */
async function bookChanges() {
  const page = await yike.stockSync.listStockChanges(store, {cursor: state.cursor});
  const products = page.items.length ? await readProducts() : new Map();
  for (const change of page.items) {
    const product = products.get(change.sku);
    // Before an item's first figure, Odoo's stock is taken as it is.
    if (!product || !state.sent[change.sku] || change.reason === 'till_figure' || !change.delta) continue;
    // A booking is found again by its name, so a restart does not repeat it.
    await (change.total ? ringUp : correctStock)(product, change, `Yike ${change.orderId ?? change.at} ${change.id}`);
    delete state.sent[change.sku].onHand;
  }
  state.cursor = page.nextCursor;
  saveState();
  return page.more || page.items.length > 0;
}

/** @type {(sku: string, product: Product, countedAt: string) => Promise<void>} */
async function sendItem(sku, product, countedAt) {
  const item = {
    name: product.display_name,
    price: {
      amount: Math.round(product.lst_price * (1 + product.addedTax / 100) * CENTS),
      currency: product.currency_id[1],
    },
    taxRate: String(product.tax),
    unit: product.scale > 1 ? 'weight' : 'piece',
    barcode: /^\d{4,14}$/.test(product.barcode) ? product.barcode : '',
    category: product.categ_id ? product.categ_id[1].slice(-60) : '',
    onSale: product.active && product.available_in_pos && product.lst_price > 0,
    uncounted: !product.is_storable,
    onHand: Math.max(0, Math.round(product.qty_available * product.scale)),
  };
  const before = state.sent[sku];
  const isNew = before?.unit !== item.unit;
  // Only changed fields are sent, so what the owner has edited in Yike stays.
  const changed = Object.entries(item).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(before?.[key]),
  );
  if (!changed.length || (!before && !item.onSale)) return;
  try {
    const body = {...(isNew ? item : Object.fromEntries(changed)), stockSource: 'till', countedAt};
    await (isNew ? yike.items.setItem(store, sku, body) : yike.items.updateItem(store, sku, body));
    state.sent[sku] = item;
    if (isNew) saveState();
  } catch (error) {
    if (!(error instanceof ProblemError) || ![400, 409, 422].includes(error.status)) throw error;
    console.error(`Yike refused ${sku}: ${error.code}`);
  }
}

async function synchronise() {
  if (!state.cursor) await yike.stockSync.setTill(store, {ringsUpOrders: true});
  // Odoo's figures include Yike's changes up to this time. Yike applies the later ones on top.
  let countedAt;
  do countedAt = new Date().toISOString();
  while (await bookChanges());
  for (const [sku, product] of await readProducts()) await sendItem(sku, product, countedAt);
  saveState();
}

if (once) await synchronise();
while (!once) {
  await synchronise().catch((error) => console.error(`${error.message}; retrying in 10 s`));
  await pause(10_000);
}
