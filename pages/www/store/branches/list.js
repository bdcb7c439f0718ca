/// The table of a chain's branches, and the import of their list.
import { requestJson } from '../../shared/api.js';
import { download, toCsv } from '../../shared/csv.js';
import { fileButton } from '../../shared/import/sheet.js';
import { lazyView } from '../../shared/lazy.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { PartyImport } from '../../shared/parties/import.js';
import { Links } from '../../shared/parties/links.js';
import { html, nothing } from '../../shared/render.js';
import { dataTable, noValue, stateChip } from '../../shared/table/table.js';
import { branchLink, branches, chain } from './chain.js';
import { texts } from './texts.js';

/** @typedef {import('./chain.js').Branch} Branch */
/** @typedef {import('../../types.js').StoreImport} StoreImport */
/** @typedef {import('../../shared/import/draft.js').Draft<StoreImport>} Draft */

const TEMPLATE = [['reference', 'name', 'address', 'latitude', 'longitude', 'hours', 'phone', 'radiusMetres']];

const maps = lazyView(
  () => import('../../shared/map/map.js'),
  () => html`<div class="branch-map ghost"></div>`,
);

/**
 * The map's content for each dry run. The map compares its arrays by identity.
 * @type {WeakMap<StoreImport, import('../../shared/map/map.js').MapContent>}
 */
const pictures = new WeakMap();

/** @param {StoreImport} dryRun */
function mapOf(dryRun) {
  const picture = pictures.get(dryRun) ?? {
    fit: dryRun.stores.map(store => store.point),
    spots: dryRun.stores.map(({ point, name, outcome }) => ({
      at: point,
      name,
      radius: 6,
      colour: outcome === 'unchanged' ? 'soft' : 'go',
    })),
  };
  pictures.set(dryRun, picture);
  return maps(({ map }) => map(texts.onMap, picture, 'branch-map'));
}

/** @param {Draft} draft */
function settings(draft) {
  const { dryRun, choices } = draft;
  const choose = (/** @type {Event & {target: HTMLInputElement}} */ { target }) =>
    target.reportValidity() &&
    draft.choose({ [target.name]: target.type === 'checkbox' ? String(target.checked) : target.value.trim() });
  return html`${dryRun?.stores.length ? mapOf(dryRun) : nothing}
    <fieldset class="stack" ?disabled=${draft.isImporting} @change=${choose}>
      <legend>${texts.defaults}</legend>
      <div class="pair">
        <label class="field"
          >${texts.usualHours}<input name="hours" maxlength="255" .value=${choices.hours ?? ''}
        /></label>
        <label class="field"
          >${texts.radius}<input
            name="radiusMetres"
            type="number"
            min="50"
            max="20000"
            .value=${choices.radiusMetres ?? '3000'}
        /></label>
      </div>
      <small class="soft">${texts.usualHoursHint}</small>
      <label class="tick"
        ><input name="chainOnly" type="checkbox" .checked=${choices.chainOnly === 'true'} /><span
          >${texts.onlyOwnOrders}</span
        ></label
      >
    </fieldset>
    ${dryRun?.added ? html`<p class="soft">${texts.approval}</p>` : nothing}`;
}

/** @type {PartyImport<StoreImport>} */
const list = new PartyImport({
  service: 'store-service',
  name: 'branches',
  send: (query, upload) => requestJson('POST', `/v1/chains/${chain.id}/store-imports?${query}`, upload),
  columns: texts.columns,
  importText: texts.importThem,
  settings,
  reload: () => branches().reload(),
  links: (/** @type {StoreImport} */ { stores }) =>
    new Links(
      'store',
      stores.map(({ storeId, name, reference, outcome }) => ({
        party: `store:${storeId}`,
        name,
        detail: reference,
        isNew: outcome === 'added',
      })),
      [texts.branch, texts.number],
    ),
});

/**
 * @param {Branch} branch
 * @returns {keyof typeof texts.states}
 */
function stateOf({ standing, confirmed, hasItemsOnSale, availability, openNow }) {
  if (standing === 'retired' || standing === 'suspended') return standing;
  if (confirmed === false) return 'unconfirmed';
  if (hasItemsOnSale === false) return 'noItems';
  return openNow ? 'open' : availability === 'paused' ? 'paused' : 'closed';
}

/** @param {Branch} branch */
const isNotReady = branch => ['suspended', 'unconfirmed', 'noItems'].includes(stateOf(branch));

export function listPage() {
  const source = branches();
  return html`<main>
      <div class="row wrap">
        ${fileButton(texts.importList, file => list.open(file), 'go')}
        <button class="plain" @click=${() => download('branches.csv', toCsv(TEMPLATE))}>${texts.template}</button>
      </div>
      ${dataTable({
        label: texts.views[''],
        source,
        rows: source.value,
        key: branch => branch.id,
        href: branch => branchLink(branch.id),
        views: [
          { name: 'all', label: texts.all, test: () => true },
          { name: 'open', label: texts.states.open, test: branch => stateOf(branch) === 'open' },
          { name: 'notReady', label: texts.notReady, test: isNotReady, isHot: true },
        ],
        search: {
          label: texts.find,
          text: each => [each.reference, each.name, each.secondName, each.address].join(' '),
        },
        empty: { icon: 'shop', text: texts.noBranches, hint: texts.columns },
        columns: [
          {
            label: texts.branch,
            name: 'name',
            sortBy: nameOf,
            cell: branch => html`${nameOf(branch)}<small>${addressOf(branch)}</small>`,
          },
          { label: texts.number, cell: branch => branch.reference ?? noValue },
          {
            label: texts.state,
            cell: branch =>
              stateChip(
                texts.states[stateOf(branch)],
                isNotReady(branch) ? 'hot' : stateOf(branch) === 'open' ? '' : 'off',
              ),
          },
          { label: texts.takes, cell: branch => (branch.chainOnly ? texts.chainOnly : texts.everybody) },
        ],
      })}
    </main>
    ${list.view()}`;
}
