/// What residents are credited for each material that they drop off.
import { ask, insist } from '../../shared/api.js';
import { askFor } from '../../shared/deed.js';
import { html, nothing } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { date, longDay, money, say } from '../../shared/words.js';
import { KINDS } from '../kinds.js';
import { waiting } from '../parts.js';
import { MATERIALS, heading, inCityCurrency, rowButton } from './parts.js';
import { reload } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').MaterialPrice} Price */
/** @typedef {typeof MATERIALS[number]} Material */

/** The API's limit, in minor units. */
const HIGHEST = 1_000_000;
/** The server's time is known to about a second, so a price that was just set may seem to lie ahead. In ms. */
const CLOCK_SLACK = 5000;

/** By material, latest first. @type {() => import('../../shared/fresh.js').Fresh<Price[]>} */
const prices = fresh(async () => (await ask('GET', '/v1/material-prices')).items, 30);

/** @param {Material} material @param {Price} [price] */
const priceForm = (material, price) => askFor({
  title: words.actionOn(words.setPrice, words.materials[material]), text: () => html`<p class="soft">${words.priceAppliesNow}</p>`, button: say.save, done: say.saved,
  fields: [
    { name: 'perKilogram', label: words.perKilogram, kind: 'money', max: HIGHEST, value: price?.perKilogram.amount },
    { name: 'perPiece', label: words.perPiece, hint: words.optional, kind: 'money', max: HIGHEST, value: price?.perPiece?.amount, isOptional: true },
  ],
  run: ({ perKilogram, perPiece }) => insist('PUT', `/v1/material-prices/${material}`, { perKilogram: inCityCurrency(perKilogram), perPiece: inCityCurrency(perPiece) }).then(() => reload(prices(), KINDS.points.list())),
});

/** @param {Price} price */
const priceText = ({ perKilogram, perPiece }) => [words.aKilogram(money(perKilogram)), ...(perPiece ? [words.aPiece(money(perPiece))] : [])].join(' · ');

/** @param {Material} material */
function row(material) {
  const { value, at } = prices();
  const history = (value ?? []).filter(price => price.material === material);
  const scheduled = history.filter(price => Date.parse(price.validFrom) > at + CLOCK_SLACK);
  const current = history[scheduled.length];
  return html`<li><b class="grow">${words.materials[material]}<small>${current ? priceText(current) : words.noPrice}</small>
      ${scheduled.map(price => html`<small>${words.fromDay(longDay(date(price.validFrom)), priceText(price))}</small>`)}</b>
    ${scheduled.length ? nothing : rowButton(words.setPrice, words.materials[material], () => priceForm(material, current))}</li>`;
}

export const pricesSection = () => html`${heading(words.sections.prices, words.aboutPrices)}
  ${prices().value ? html`<ul class="card list plans">${MATERIALS.map(row)}</ul>` : waiting(prices())}`;
