/// The inventory: the list of rooms and tools, and the links to the facility's other parts.
import { requestWithRetry } from '../shared/api.js';
import { texts as careTexts } from '../shared/care/texts.js';
import { dialogView } from '../shared/forms.js';
import { html, icon, nothing } from '../shared/render.js';
import { isCareSlot, isHomeService, isStall } from '../shared/features.js';
import { nameOf } from '../shared/names.js';
import { commonTexts } from '../shared/i18n.js';
import { runAction } from './actions.js';
import { emptyParts, facilityState, refresh } from './facility.js';
import { LISTS } from './import/inventory.js';
import { importButton, importSheet } from './import/sheet.js';
import { isTool } from './inventory/fields.js';
import { libraryPage } from './inventory/library.js';
import { photosButton, photosSheet } from './photos/photos.js';
import { addForm, close, editing, fail, field, fieldReader, openAddForm } from './resource-forms.js';
import { resourcePage } from './resource-page.js';
import { texts } from './texts.js';
import { addNumberedUnits } from './units.js';
import { servicesCard } from './visits/service.js';

/** @typedef {import('../types.js').Resource} Resource */

/** The most units that the add form creates. More can be added on the tool's page. */
const MAX_NEW_UNITS = 50;
/** With more tools than this, the inventory has a search and categories. */
const FEW_TOOLS = 30;
const DEFAULT_RULES = {
  room: { stepMinutes: 30, minMinutes: 60, maxMinutes: 240 },
  items: { stepMinutes: 15, minMinutes: 60, maxMinutes: 2880, overnight: true },
};

/**
 * @param {SubmitEvent} event
 * @param {'room' | 'items'} kind
 */
function create(event, kind) {
  const text = fieldReader(event);
  runAction(
    'thing',
    async () => {
      const resource = await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/resources`, {
        kind,
        name: text('name'),
        rules: DEFAULT_RULES[kind],
      });
      try {
        if (kind === 'items') await addNumberedUnits(resource.resourceId, Number(text('count')));
      } finally {
        // The tool exists even if a unit failed, so the form must not be sent again.
        close();
        await refresh();
        location.hash = `#/things/${resource.resourceId}`;
      }
    },
    fail,
  );
}

/** @param {Resource} resource */
export function resourceRow(resource) {
  const units = resource.units.filter(unit => !unit.retired);
  const broken = units.filter(unit => unit.condition === 'damaged').length;
  return html`<li class=${resource.retired ? 'over' : ''}>
    <a class="grow" href="#/things/${resource.resourceId}"><b>${nameOf(resource)}</b></a>
    ${broken ? html`<span class="chip hot">${texts.broken(broken)}</span>` : nothing}<small>${
      resource.retired ? texts.isRetired : resource.kind === 'items' ? commonTexts.pieces(units.length) : nothing
    }</small>${icon('go', 'faint')}
  </li>`;
}

/**
 * @param {string} path
 * @param {string} iconName
 * @param {string} title
 * @param {string} [about]
 */
const linkCard = (path, iconName, title, about) =>
  html`<a class="card row" href=${path}
    >${icon(iconName)}<b class="grow">${title}${about ? html`<small>${about}</small>` : nothing}</b
    >${icon('go', 'faint')}</a
  >`;

/** Links to the parts that have no tab, because nothing is in them yet. */
const hiddenParts = () =>
  facilityState.isOperator
    ? nothing
    : html`${emptyParts().medicine ? linkCard('#/medicine', 'box', texts.tabs.medicine, texts.newMedicine) : nothing}${
        emptyParts().cells ? linkCard('#/cells', 'lock', texts.tabs.cells, texts.newCell) : nothing
      }${emptyParts().takings ? linkCard('#/takings', 'till', texts.tabs.takings, texts.noPrices) : nothing}`;

const dialogs = () =>
  html`${
    editing.adding === 'room' || editing.adding === 'items'
      ? addForm(
          texts.newThing[editing.adding],
          event => create(event, /** @type {'room' | 'items'} */ (editing.adding)),
          [
            field(commonTexts.name, 'name', '', { type: 'text', isNeeded: true }),
            editing.adding === 'items'
              ? field(texts.unitCount, 'count', 1, { step: '1', min: 1, max: MAX_NEW_UNITS, isNeeded: true })
              : nothing,
          ],
          texts.add,
        )
      : nothing
  }${importSheet()}${photosSheet()}${dialogView()}`;

/** @param {string} id a resource, or `rooms` for the rest of a large inventory */
export function resourcesPage(id) {
  const selected = facilityState.resources.get(id);
  if (selected) return html`${resourcePage(selected)}${dialogView()}`;
  const resources = [...facilityState.resources.values()].sort((a, b) => Number(a.retired) - Number(b.retired));
  const tools = resources.filter(isTool);
  const isLibrary = tools.length > FEW_TOOLS;
  if (isLibrary && id !== 'rooms')
    return html`${libraryPage(
      tools,
      html`${importButton(LISTS.items)}${photosButton()}<button class="go" @click=${() => openAddForm('items')}>
          ${icon('plus')}${texts.newThing.items}
        </button>`,
    )}${dialogs()}`;
  const isMarket = resources.some(isStall);
  const hasServices = resources.some(isHomeService);
  const market = linkCard('#/market', 'shop', texts.market, texts.marketToo);
  const section = (/** @type {'room' | 'items'} */ kind) =>
    html`<section class="card" aria-labelledby=${kind}>
      <h2 id=${kind}>${texts.kinds[kind]}</h2>
      <ul class="list">
        ${resources
          .filter(
            resource =>
              resource.kind === kind && !isStall(resource) && !isCareSlot(resource) && !isHomeService(resource),
          )
          .map(resourceRow)}
      </ul>
      <div class="pair">
        <button @click=${() => openAddForm(kind)}>${icon('plus')}${texts.newThing[kind]}</button
        >${importButton(LISTS[kind])}
      </div>
    </section>`;
  return html`<main class="split">
      <section class="stack">
        ${isMarket ? market : nothing}${hasServices ? servicesCard() : nothing}${isLibrary ? linkCard('#/things', 'key', texts.kinds.items, commonTexts.pieces(tools.length)) : section('items')}${resources.length ? photosButton() : nothing}
      </section>
      <section class="stack">
        ${linkCard('#/hours', 'clock', texts.hours, texts.hoursToo)}${section('room')}${hasServices ? nothing : servicesCard()}
        ${linkCard('#/care', 'people', texts.care, careTexts.slotsWhy)}${isMarket ? nothing : market}${hiddenParts()}
      </section>
    </main>
    ${dialogs()}`;
}
