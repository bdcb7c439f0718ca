/// The city's own list of estates and buildings, and a search to try it.
import { AddressForm } from '../../shared/address-form/form.js';
import { requestJson, sendRequest } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, nothing, showToast } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { localDate, formatLongDay } from '../../shared/i18n.js';
import { freshnessNote } from '../parts.js';
import { importCard } from './file.js';
import { texts } from './texts.js';

/** @typedef {import('../../../target/types/city-service').components['schemas']} Schemas */

/** @type {() => import('../../shared/polling.js').Polled<Schemas['AddressList']>} */
const list = polled(() => requestJson('GET', '/v1/address-list'), 60);

const card = importCard({
  title: texts.importAddresses,
  name: 'addresses',
  columns: texts.importAddressesHelp,
  send: (query, upload) =>
    /** @type {Promise<Schemas['AddressImport']>} */ (requestJson('POST', `/v1/address-imports?${query}`, upload)),
  count: ({ entries }) => entries,
  changes: ({ entries, replaced }) => texts.addressesInFile(entries, replaced),
  importText: texts.useAddresses,
});

const dryRun = new AddressForm({ hasDetail: false });

/** @param {Schemas['AddressImport']} done */
async function imported({ entries }) {
  showToast(texts.addressesImported(entries));
  await list().reload();
}

const clear = () =>
  openFormDialog({
    title: texts.clearAddresses,
    text: () => html`<p>${texts.clearAddressesHelp}</p>`,
    button: texts.clearAddresses,
    isDestructive: true,
    run: async () => {
      await sendRequest('DELETE', '/v1/address-list');
      await list().reload();
    },
  });

function addressesPart() {
  const source = list();
  const { entries = 0, importedAt } = source.value ?? {};
  return html`<div class="row wrap">
      <p class="grow">
        ${
          importedAt
            ? texts.addressesSince(entries, formatLongDay(localDate(importedAt)))
            : source.value
              ? texts.noAddresses
              : '…'
        }
      </p>
      ${entries ? html`<button class="plain" @click=${clear}>${texts.clearAddresses}</button>` : nothing}
    </div>
    ${card(imported)}
    <h2>${texts.tryAddresses}</h2>
    ${dryRun.view()} ${freshnessNote([{ name: texts.addresses, source }])}`;
}

export const addressesPage = () => html`<main class="narrow">${addressesPart()}</main>`;
