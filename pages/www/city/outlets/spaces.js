/// Idle spaces: the import of an office's list, and the project in each.
import { requestJson, sendRequest } from '../../shared/api.js';
import { viewLink } from '../../shared/url-state.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { kindName } from '../../shared/rules.js';
import { actionsColumn, dataTable, formatCount, noValue } from '../../shared/table/table.js';
import { placeName } from '../place-names.js';
import { importCard } from './file.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Space} Space */
/** @typedef {import('../../../target/types/city-service').components['schemas']['SpaceImport']} SpaceImport */

/** @type {() => import('../../shared/polling.js').Polled<Space[]>} */
const spaces = polled(async () => (await requestJson('GET', '/v1/spaces')).items, 60);

const card = importCard({
  title: texts.bringSpaces,
  name: 'spaces',
  columns: texts.bringSpacesMeans,
  send: (query, upload) =>
    /** @type {Promise<SpaceImport>} */ (requestJson('POST', `/v1/space-imports?${query}`, upload)),
  count: ({ added, known }) => added + known,
  changes: ({ added, known, changed = 0 }) => texts.spaceChanges(added, changed, known - changed),
  settings: (_, shown) =>
    shown?.unknownCategories?.length
      ? html`<p class="note hot">
          ${icon('warn')}<span>${texts.unknownKinds(shown.unknownCategories.join(texts.comma))}</span>
        </p>`
      : nothing,
  importText: texts.importSpaces,
});

/** @param {SpaceImport} done */
async function imported({ added, known }) {
  showToast(texts.spacesAdded(added, known));
  await spaces().reload();
}

/** @param {Space} space */
const remove = space =>
  openFormDialog({
    title: space.name,
    text: () => texts.spaceIsLet,
    button: texts.removeSpace,
    successText: texts.isDecided,
    run: async () => {
      await sendRequest('DELETE', `/v1/spaces/${space.spaceId}`);
      await spaces().reload();
    },
  });

/** @param {Space} space */
const button = space =>
  space.projectId
    ? html`<a class="chip" href=${viewLink({ view: 'plans' }, {})}>${icon('check')}${texts.hasProject}</a>`
    : html`<button class="plain" aria-label=${`${texts.removeSpace}: ${space.name}`} @click=${() => remove(space)}>
        ${texts.removeSpace}
      </button>`;

/** @param {Space} space */
const categoriesOf = space => space.categories.map(kindName).join(texts.comma);

export const spacesPart = () =>
  html`${card(imported)}${dataTable({
    label: texts.spaces,
    title: texts.spaces,
    source: spaces(),
    rows: spaces().value,
    key: space => space.spaceId,
    href: ({ point }) => viewLink({ view: 'missing', at: `${point.lat.toFixed(6)},${point.lng.toFixed(6)}` }, {}),
    sort: 'name',
    search: { label: texts.nameOrStreet, text: space => `${space.name} ${categoriesOf(space)}` },
    empty: { icon: 'shop', text: texts.noSpaces },
    columns: [
      {
        name: 'name',
        label: texts.name,
        sortBy: space => space.name,
        cell: space => html`<span class="cut">${space.name}</span><small class="cut">${placeName(space.point)}</small>`,
      },
      {
        name: 'area',
        label: texts.squareMetres,
        isNumber: true,
        sortBy: space => space.squareMetres ?? 0,
        cell: space => (space.squareMetres ? formatCount(space.squareMetres) : noValue),
      },
      {
        label: texts.kind,
        cell: space => (space.categories.length ? html`<span class="prose">${categoriesOf(space)}</span>` : noValue),
      },
      actionsColumn(button),
    ],
  })}`;
