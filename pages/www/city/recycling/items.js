/// The catalogue of bulky pickups: what residents can book, and at what price.
import { ask, insist, newKey, send } from '../../shared/api.js';
import { askFor } from '../../shared/deed.js';
import { html, nothing } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { Sentence, money, say } from '../../shared/words.js';
import { addButton, confirmRetire, editLatest, heading, inCityCurrency, list, rowButton } from './parts.js';
import { reload, services } from './sources.js';
import { STARTER_ITEMS } from './starter-items.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').PickupItem} Item */
/** @typedef {import('../../shared/deed.js').Field} Field */

const CONDITIONS = /** @type {const} */ (['working', 'broken']);
const STARTER_CODES = /** @type {(keyof typeof STARTER_ITEMS)[]} */ (Object.keys(STARTER_ITEMS));

/** @type {() => import('../../shared/fresh.js').Fresh<Item[]>} */
const items = fresh(async () => (await ask('GET', '/v1/pickup-items')).items.sort((/** @type {Item} */ a, /** @type {Item} */ b) => a.name.localeCompare(b.name, say.language)), 30);

/** @param {string} condition @param {string | undefined} rule `price` or `credit` @param {string | undefined} amount */
const termsOf = (condition, rule, amount) => ({ condition, price: inCityCurrency(rule === 'price' ? amount : 0), credit: inCityCurrency(rule === 'credit' ? amount : 0) });

/** @param {typeof CONDITIONS[number]} condition @param {Item} [item] @returns {Field[]} */
function termsFields(condition, item) {
  const terms = item?.terms.find(each => each.condition === condition);
  const rule = item && !terms ? 'refused' : terms?.credit.amount ? 'credit' : 'price';
  return [
    { name: condition, label: words.ifCondition[condition], kind: 'choice', value: rule, options: Object.entries(words.rules) },
    { name: `${condition}Amount`, label: words.amountIf[condition], kind: 'money', value: terms ? terms.price.amount + terms.credit.amount : 0 },
  ];
}

/** @param {Item} [item] @param {string} [match] */
function itemForm(item, match) {
  const code = item?.code ?? `item-${newKey().slice(0, 12)}`;
  askFor({
    title: item ? words.actionOn(words.edit, item.name) : words.addItem, button: say.save, done: say.saved,
    fields: [
      { name: 'name', label: say.name, value: item?.name, max: 80 },
      { name: 'kind', label: words.kind, kind: 'choice', value: item?.kind, options: Object.entries(words.kinds) },
      { name: 'kilograms', label: words.itemKilograms, kind: 'number', min: 0.001, max: 2000, step: 0.001, value: item && item.weightGrams / 1000 },
      { name: 'litres', label: words.itemLitres, kind: 'number', min: 1, max: 20_000, value: item?.litres },
      { name: 'twoPersons', label: words.needsTwo, kind: 'tick', value: item?.twoPersons },
      ...CONDITIONS.flatMap(condition => termsFields(condition, item)),
    ],
    run: async answers => {
      const terms = CONDITIONS.filter(condition => answers[condition] !== 'refused').map(condition => termsOf(condition, answers[condition], answers[`${condition}Amount`]));
      if (!terms.length) throw new Sentence(words.noCondition);
      const { name, kind, litres, kilograms, twoPersons } = answers;
      await insist('PUT', `/v1/pickup-items/${code}`, { name, kind, litres: Number(litres), weightGrams: Math.round(Number(kilograms) * 1000), twoPersons: Boolean(twoPersons), terms }, { match });
      await reload(items());
    },
  });
}

/** The starter items that are not in the catalogue. None while the catalogue is unknown. */
const startersLeft = () => STARTER_CODES.filter(code => items().value?.every(item => item.code !== code));

const starterForm = () => askFor({
  title: words.addStarterItems, text: () => html`<p class="soft">${words.aboutStarterItems}</p>`, button: words.addSelected, done: say.saved,
  fields: [
    ...startersLeft().map(code => /** @type {Field} */ ({ name: code, label: words.starterItems[code], kind: 'tick', value: true })),
    { name: 'price', label: words.pricePerItem, hint: words.zeroIsFree, kind: 'money', value: 0 },
  ],
  run: async answers => {
    if (!STARTER_CODES.some(code => answers[code])) throw new Sentence(words.selectAnItem);
    const terms = CONDITIONS.map(condition => termsOf(condition, 'price', answers.price));
    // Another operator may have added and priced some of them since the form was opened.
    await items().look();
    for (const code of startersLeft().filter(each => answers[each])) {
      await insist('PUT', `/v1/pickup-items/${code}`, { ...STARTER_ITEMS[code], name: words.starterItems[code], terms });
    }
    await reload(items());
  },
});

/** @param {Item['terms'][number]} terms */
const termsText = ({ condition, price, credit }) => words.actionOn(words.conditions[condition], price.amount ? money(price) : credit.amount ? words.earns(money(credit)) : words.free);

/** @param {Item} item */
const row = ({ code, name, terms }) => html`<li><b class="grow">${name}<small>${terms.map(termsText).join(' · ')}</small>
    ${services().value?.itemsWithoutCrew.includes(code) ? html`<small class="hot">${words.itemWithoutCrew}</small>` : nothing}</b>
  ${rowButton(words.edit, name, () => editLatest(() => send('GET', `/v1/pickup-items/${code}`), itemForm))}
  ${rowButton(words.retire, name, () => confirmRetire(name, words.retireItem, () => insist('POST', `/v1/pickup-items/${code}/retire`).then(() => reload(items()))))}</li>`;

export const itemsSection = () => html`
  ${heading(words.sections.items, words.aboutItems, html`${startersLeft().length ? addButton(words.addStarterItems, starterForm) : nothing}${addButton(words.addItem, () => itemForm())}`)}
  ${list(items(), words.noItems, row)}`;
