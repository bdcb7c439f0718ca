// The few calls of Odoo 19's JSON-2 API that the connector uses, in memory.
import {createServer} from 'node:http';
import {json} from 'node:stream/consumers';

const SHELF = 5;

/** @param {Record<string, any>[]} products */
export async function startOdoo(products) {
  /** @type {Record<string, Record<string, any>[]>} */
  const records = {
    'product.product': products,
    'account.tax': [{id: 1, amount: 6, price_include: false}],
    'pos.session': [{id: 1, state: 'opened', payment_method_ids: [1]}],
    'stock.warehouse': [{id: 1, lot_stock_id: [SHELF, 'Stock'], int_type_id: [1, 'Internal']}],
    'stock.location': [{id: 6, usage: 'inventory'}],
    'pos.order': [],
    'pos.make.payment': [],
    'stock.picking': [],
  };
  /** @type {Record<string, (rows: Record<string, any>[], values: any) => unknown>} */
  const methods = {
    search_read: (rows, {domain}) => rows.filter((row) => domain.every(([name, , value]) => row[name] === value)),
    create: (rows, {vals_list: [values]}) => [rows.push({id: rows.length + 1, state: 'draft', ...values})],
    check(_, {context}) {
      const order = Object.assign(records['pos.order'][context.active_id - 1], {state: 'paid'});
      for (const [, , line] of order.lines) products[line.product_id - 1].qty_available -= line.qty;
    },
    button_validate(rows, {ids: [id]}) {
      for (const [, , move] of Object.assign(rows[id - 1], {state: 'done'}).move_ids)
        products[move.product_id - 1].qty_available += move.location_id === SHELF ? -move.quantity : move.quantity;
    },
  };
  const server = createServer(async (request, response) => {
    const [model, method] = request.url.split('/').slice(3);
    const result = methods[method](records[model], await json(request));
    if (method === odoo.losesResponseOf) response.destroy();
    else response.end(JSON.stringify(result ?? true));
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve).unref());
  const odoo = {url: `http://127.0.0.1:${server.address().port}`, records, losesResponseOf: ''};
  return odoo;
}
