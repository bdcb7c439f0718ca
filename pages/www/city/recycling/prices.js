/// The credit that residents earn for each material that they drop off.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { FAMILIES, familyName } from '../../shared/materials.js';
import { html, nothing } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { localDate, formatLongDay, formatMoney, commonTexts, startOfDay } from '../../shared/i18n.js';
import { dataTable } from '../../shared/table/table.js';
import { editedPoints } from '../points.js';
import { actionsColumn, inCityCurrency, introduction, rowButton } from './parts.js';
import { reload } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').MaterialPrice} Price */
/** @typedef {import('../../shared/materials.js').Family} Material */

/** The highest price that the API accepts, in minor units. */
const HIGHEST = 1_000_000;
/** The tolerance in ms before a price counts as a future one. The server's time is known only to about a second. */
const CLOCK_SLACK = 5000;

/**
 * The prices, sorted by material and then latest first.
 * @type {() => import('../../shared/polling.js').Polled<Price[]>}
 */
const prices = polled(async () => (await requestJson('GET', '/v1/material-prices')).items, 30);

/**
 * @param {Material} material
 * @param {Price} [price]
 */
const priceForm = (material, price) =>
  openFormDialog({
    title: texts.actionOn(texts.setPrice, familyName(material)),
    text: () => html`<p class="soft">${texts.priceAppliesNow}</p>`,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      { name: 'perKilogram', label: texts.perKilogram, kind: 'money', max: HIGHEST, value: price?.perKilogram.amount },
      {
        name: 'perPiece',
        label: texts.perPiece,
        hint: texts.optional,
        kind: 'money',
        max: HIGHEST,
        value: price?.perPiece?.amount,
        isOptional: true,
      },
      { name: 'from', label: texts.priceFrom, hint: texts.priceFromHint, kind: 'date', isOptional: true },
    ],
    async run({ perKilogram, perPiece, from }) {
      const amounts = { perKilogram: inCityCurrency(perKilogram), perPiece: inCityCurrency(perPiece) };
      await (from
        ? requestWithRetry('POST', '/v1/material-prices', {
            ...amounts,
            material,
            validFrom: new Date(startOfDay(from)).toISOString(),
          })
        : requestWithRetry('PUT', `/v1/material-prices/${material}`, amounts));
      await reload(prices(), editedPoints);
    },
  });

/** @param {Price} price */
const priceText = ({ perKilogram, perPiece }) =>
  [texts.aKilogram(formatMoney(perKilogram)), ...(perPiece ? [texts.aPiece(formatMoney(perPiece))] : [])].join(' · ');

/**
 * Returns a material's price in force, and those that start later.
 * @param {Material} material
 */
function pricesOf(material) {
  const { value, at } = prices();
  const history = (value ?? []).filter(price => price.material === material);
  const scheduled = history.filter(price => Date.parse(price.validFrom) > at + CLOCK_SLACK);
  return { material, scheduled, current: history.at(scheduled.length) };
}

export const pricesSection = () =>
  html`${introduction(texts.aboutPrices)}
  ${dataTable({
    label: texts.sections.prices,
    source: prices(),
    rows: prices().value && FAMILIES.map(pricesOf),
    key: row => row.material,
    isPlain: true,
    columns: [
      { label: texts.material, cell: row => html`<b>${familyName(row.material)}</b>` },
      {
        label: texts.credit,
        cell: ({ current, scheduled }) => [
          current ? priceText(current) : html`<span class="soft">${texts.noPrice}</span>`,
          scheduled.map(
            price => html`<small>${texts.fromDay(formatLongDay(localDate(price.validFrom)), priceText(price))}</small>`,
          ),
        ],
      },
      actionsColumn((/** @type {ReturnType<typeof pricesOf>} */ { material, current, scheduled }) =>
        scheduled.length
          ? nothing
          : rowButton(texts.setPrice, familyName(material), () => priceForm(material, current)),
      ),
    ],
  })}`;
