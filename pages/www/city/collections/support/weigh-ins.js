/// The weigh-ins by resident, point and day, and their correction.
import { looksLikeEmail, looksLikePhone, residentWith } from '../../residents/find.js';
import { requestWithRetry, requestJson } from '../../../shared/api.js';
import { openFormDialog } from '../../../shared/forms.js';
import { formatMoney, addDays, startOfDay } from '../../../shared/i18n.js';
import { nameOf } from '../../../shared/names.js';
import { polledByKey } from '../../../shared/polling.js';
import { html, nothing } from '../../../shared/render.js';
import { urlState } from '../../../shared/url-state.js';
import { gramsIn, reasonField, weightField } from '../../../shared/stop-report/fields.js';
import { texts as reportTexts } from '../../../shared/stop-report/texts.js';
import { dataTable, stateChip, cursorPager, cursorQuery } from '../../../shared/table/table.js';
import { weight } from '../../../shared/weights.js';
import { timeText, chosenDay, dayField } from '../../figures.js';
import { dayPoints } from '../../points.js';
import { settledText } from '../../settled.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').WeighIn} WeighIn */

const ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
const settled = settledText();

/** @type {(key: string) => import('../../../shared/polling.js').Polled<{items: WeighIn[], nextCursor?: string}>} */
const pages = polledByKey(async key => {
  const [query, person] = JSON.parse(key);
  const isContact = looksLikeEmail(person) || looksLikePhone(person);
  const residentId = ID.test(person) ? person : isContact && (await residentWith(person))?.residentId;
  if (person && !residentId) return { items: [] };
  return requestJson('GET', `/v1/weigh-ins?${query}${residentId ? `&residentId=${residentId}` : ''}`);
}, 60);

/** @param {string} day */
const startOf = day => new Date(startOfDay(day)).toISOString();

function weighIns() {
  const { search = '', point, day } = urlState();
  const days = day ? `&from=${startOf(chosenDay())}&until=${startOf(addDays(chosenDay(), 1))}` : '';
  const query = `${cursorQuery()}${point ? `&pointId=${encodeURIComponent(point)}` : ''}${days}`;
  return pages(JSON.stringify([query, settled(search.trim())]));
}

/** @param {WeighIn} weighIn */
function pointName({ pointId }) {
  const point = dayPoints().value?.find(each => each.pointId === pointId);
  return point ? nameOf(point) : '';
}

/** @param {WeighIn} weighIn */
const correct = ({ weighInId, material, weightGrams, pieces, credited, weighedAt }) =>
  openFormDialog({
    title: reportTexts.correct,
    text: () =>
      html`<p>
        ${[timeText(weighedAt), texts.things[material], weight(weightGrams), formatMoney(credited)].join(' · ')}
      </p>`,
    fields: [
      weightField(weightGrams),
      { name: 'pieces', label: texts.pieces, kind: 'number', min: 0, max: 1000, value: pieces ?? 0 },
      reasonField,
    ],
    button: reportTexts.correct,
    successText: reportTexts.corrected,
    run: values =>
      requestWithRetry('POST', `/v1/weigh-ins/${weighInId}/correct`, {
        weightGrams: gramsIn(values),
        pieces: Number(values.pieces),
        reason: values.reason,
      }).then(weighIns().reload),
  });

export const weighInsSection = () =>
  html`<p class="soft">${texts.aboutWeighIns}</p>
    ${dataTable({
      label: texts.pages.weighins,
      source: weighIns(),
      rows: weighIns().value?.items,
      pager: cursorPager(weighIns().value),
      key: row => row.weighInId,
      search: { label: texts.findWeighIn },
      filters: [
        {
          name: 'point',
          label: texts.point,
          options: (dayPoints().value ?? []).map(each => [each.pointId, nameOf(each)]),
        },
      ],
      aside: dayField(urlState().day ? chosenDay() : ''),
      empty: { icon: 'again', text: texts.noWeighIns },
      columns: [
        {
          label: texts.time,
          cell: row => html`<b>${timeText(row.weighedAt)}</b>`,
        },
        { label: texts.point, cell: pointName },
        { label: texts.material, cell: row => texts.things[row.material] },
        {
          label: texts.status,
          cell: ({ state }) => stateChip(texts.weighInStates[state], state === 'held' ? 'hot' : 'off'),
        },
        {
          label: texts.weight,
          isNumber: true,
          cell: row => weight(row.weightGrams),
        },
        { label: texts.credit, isNumber: true, cell: row => formatMoney(row.credited) },
        {
          label: texts.actions,
          isLabelHidden: true,
          isNumber: true,
          cell: row =>
            row.state === 'credited' || row.state === 'released'
              ? html`<button
                  class="plain"
                  aria-label="${reportTexts.correct}: ${timeText(row.weighedAt)}"
                  @click=${() => correct(row)}
                >
                  ${reportTexts.correct}
                </button>`
              : nothing,
        },
      ],
    })}`;
