/// The one question that a store answers about its till.
import { requestWithRetry } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { html, live } from '../../shared/render.js';
import { storeState } from '../store-state.js';
import { tillSetting } from './setting.js';
import { texts } from './texts.js';

/** @param {() => unknown} answered called once the answer is saved */
export function tillQuestion(answered) {
  const setting = tillSetting();
  const save = (/** @type {boolean} */ ringsUpOrders) =>
    runAction('till', async () => {
      setting.value = await requestWithRetry('PUT', `/v1/stores/${storeState.id}/till`, { ringsUpOrders });
      answered();
    });
  return html`<fieldset class="stack" ?disabled=${isRunning('till')}>
    <legend><b>${texts.question}</b></legend>
    ${[true, false].map(
      answer =>
        html`<label class="tick"
          ><input
            type="radio"
            name="ringsUp"
            .checked=${live(setting.value?.ringsUpOrders === answer)}
            @click=${() => save(answer)}
          /><span
            >${answer ? texts.yes : texts.no}<small class="line"
              >${answer ? texts.yesMeans : texts.noMeans}</small
            ></span
          ></label
        >`,
    )}
  </fieldset>`;
}
