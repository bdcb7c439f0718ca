/// Whether a platform may place orders that its buyers have paid already, and test orders.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { html } from '../../shared/render.js';
import { polledByKey } from '../../shared/polling.js';
import { commonTexts, UserError } from '../../shared/i18n.js';
import { loadingOrError } from '../parts.js';
import { texts } from './texts.js';

/** @type {(platformId: string) => import('../../shared/polling.js').Polled<{paidAlready: boolean, testOrders?: boolean}>} */
const termsOf = polledByKey(platformId => requestJson('GET', `/v1/payment-methods/platforms/${platformId}`), 60);

/**
 * @param {string} platformId
 * @param {{paidAlready: boolean, testOrders?: boolean}} terms
 */
function testOrdersCard(platformId, { testOrders }) {
  const path = `/v1/payment-methods/platforms/${platformId}`;
  async function toggle() {
    const { paidAlready } = await requestJson('GET', path);
    const saved = await requestWithRetry('PUT', path, { paidAlready, testOrders: !testOrders });
    await termsOf(platformId).reload();
    if (testOrders && saved.testOrders) throw new UserError(texts.testsBySetting);
  }
  return html`<div class="card">
    <h3>${testOrders ? texts.testsOn : texts.testsOff}</h3>
    <p class="soft">${texts.testsMean}</p>
    <button ?disabled=${isRunning('test orders')} @click=${() => runAction('test orders', toggle, commonTexts.saved)}>
      ${testOrders ? texts.turnTestsOff : texts.turnTestsOn}
    </button>
  </div>`;
}

/** @param {string} platformId */
export function platformTermsCards(platformId) {
  const terms = termsOf(platformId);
  if (!terms.value) return loadingOrError(terms);
  const { paidAlready } = terms.value;
  const action = paidAlready ? texts.forbid : texts.allow;
  const change = () =>
    openFormDialog({
      title: action,
      text: () => html`<p>${paidAlready ? texts.forbidMeans : texts.allowMeans}</p>`,
      button: commonTexts.save,
      successText: commonTexts.saved,
      run: () =>
        requestWithRetry('PUT', `/v1/payment-methods/platforms/${platformId}`, { paidAlready: !paidAlready }).then(() =>
          terms.reload(),
        ),
    });
  return html`<div class="card">
      <h3>${paidAlready ? texts.allowed : texts.notAllowed}</h3>
      <p class="soft">${texts.paidAlreadyMeans}</p>
      <button @click=${change}>${action}</button>
    </div>
    ${testOrdersCard(platformId, terms.value)}`;
}
