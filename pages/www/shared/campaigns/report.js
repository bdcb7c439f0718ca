/// One campaign: its terms and, for its payer and operators, the report.
import { requestJson } from '../api.js';
import { offerText, titleOf } from '../coupons/terms.js';
import { commonTexts, formatMoney } from '../i18n.js';
import { storeNameIn } from '../names.js';
import { polledByKey } from '../polling.js';
import { html, icon, nothing } from '../render.js';
import { figure, loadingNote, shortId } from '../statement/parts.js';
import { dataTable, formatCount } from '../table/table.js';
import { factsText, stateChip } from './list.js';
import { isRunning, runAction } from '../forms.js';
import { downloadUses } from './uses-file.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Campaign} Campaign */
/** @typedef {import('../../types.js').CampaignReport} Report */

const SECONDS = 10;

/** @type {(campaignId: string) => import('../polling.js').Polled<Campaign>} */
export const campaignOf = polledByKey(id => requestJson('GET', `/v1/campaigns/${encodeURIComponent(id)}`), SECONDS);

/** @type {(campaignId: string) => import('../polling.js').Polled<Report>} */
export const reportOf = polledByKey(id => requestJson('GET', `/v1/campaigns/${id}/report`), SECONDS);

/**
 * @param {number} count
 * @param {number} all
 */
const share = (count, all) => (all ? (count / all).toLocaleString(commonTexts.language, { style: 'percent' }) : '–');

/** @param {Report} report */
const storesTable = ({ stores }) =>
  dataTable({
    label: texts.byStore,
    isPlain: true,
    rows: stores,
    key: row => row.storeId,
    empty: { icon: 'shop', text: texts.noUses },
    columns: [
      { label: texts.store, cell: row => storeNameIn(row) || shortId(row.storeId) },
      { label: texts.uses, isNumber: true, cell: row => formatCount(row.uses) },
      { label: texts.goods, isNumber: true, cell: row => formatMoney(row.goods) },
      { label: texts.paid, isNumber: true, cell: row => formatMoney(row.paid) },
      { label: texts.atCounter, isNumber: true, cell: row => share(row.atCounter, row.uses) },
      { label: texts.nearMinimum, isNumber: true, cell: row => share(row.nearMinimum, row.uses) },
    ],
  });

/** @param {Campaign} campaign */
export function reportPart(campaign) {
  const { campaignId } = campaign;
  const source = reportOf(campaignId);
  const report = source.value;
  if (!report) return loadingNote(source);
  const open = report.stores.reduce((count, row) => count + row.open, 0);
  return html`${loadingNote(source)}
    <div class="figures">
      ${figure(texts.taken, formatCount(report.taken), texts.stillAvailable(report.available))}
      ${figure(texts.used, formatCount(report.used))}${figure(texts.expired, formatCount(report.expired))}
      ${figure(texts.paid, formatMoney(report.paid), texts.ofBudget(formatMoney(report.budget)))}
    </div>
    ${storesTable(report)}
    ${
      report.stores.length
        ? html`<p class="soft">${open ? texts.open(open) : ''} ${texts.nearMinimumMeans}</p>
            <p class="row wrap">
              <button ?disabled=${isRunning('uses')} @click=${() => runAction('uses', () => downloadUses(campaign))}>
                ${icon('down')}${texts.export}
              </button>
              <a class="button plain" href="/v1/campaigns/${campaignId}/uses-export" download>${texts.exportCodes}</a>
            </p>`
        : nothing
    }`;
}

/**
 * @param {string} campaignId
 * @param {import('./list.js').Host} host
 * @param {(campaign: Campaign) => unknown} below what the user may see and do besides the terms
 */
export function campaignPage(campaignId, host, below) {
  const source = campaignOf(campaignId);
  const campaign = source.value;
  if (!campaign) return html`<main>${loadingNote(source)}</main>`;
  const { validDays, usesPerStore, customersOnly } = campaign;
  const conditions = [
    validDays && texts.validFor(validDays),
    usesPerStore && texts.perStore(usesPerStore),
    customersOnly && texts.customersOnly,
  ].filter(Boolean);
  return html`<main>
    <div class="row">
      <a class="button plain square" href=${host.link()} aria-label=${commonTexts.back}>${icon('back')}</a>
      <h2 class="grow">${titleOf(campaign)}</h2>
      ${stateChip(campaign)}
    </div>
    <p>
      <b>${offerText(campaign)}</b><small>${factsText(campaign, host)}</small><small>${conditions.join(' · ')}</small>
    </p>
    ${campaign.state === 'paused' ? html`<p class="note">${texts.pauseMeans}</p>` : nothing}${below(campaign)}
  </main>`;
}
