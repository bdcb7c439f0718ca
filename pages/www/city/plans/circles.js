/// The city's circles: their grades, satisfaction figures and surveys.
import { requestJson, requestWithRetry, now } from '../../shared/api.js';
import { openFormDialog, runAction } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { localizedName, rulebook } from '../../shared/rules.js';
import { localDate, formatLongDay } from '../../shared/i18n.js';
import { queueImport } from '../../shared/lazy.js';
import { secondNameFields } from '../../shared/second-name/field.js';
import { sign } from '../../shared/signs.js';
import { actionsColumn, dataTable, noValue, stateChip } from '../../shared/table/table.js';
import { satisfactionText } from './satisfaction.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Circle} Circle */
/** @typedef {import('../../types.js').Survey} Survey */

/** @type {() => import('../../shared/polling.js').Polled<Circle[]>} */
const circles = polled(async () => (await requestJson('GET', '/v1/circles')).items, 15);
/** @type {() => import('../../shared/polling.js').Polled<Survey[]>} */
const surveys = polled(async () => (await requestJson('GET', '/v1/surveys')).items, 30);

/** @param {Circle} circle */
const startSurvey = circle =>
  openFormDialog({
    title: localizedName(circle.name),
    text: () => texts.everybodyAsked,
    button: texts.ask,
    successText: texts.isAsked,
    fields: [
      { name: 'question', label: texts.question, value: texts.usualQuestion(localizedName(circle.name)), max: 300 },
      ...secondNameFields('secondQuestion', 300),
    ],
    run: async ({ question, secondQuestion }) => {
      await requestWithRetry('POST', '/v1/surveys', {
        question,
        secondQuestion: secondQuestion || undefined,
        circleId: circle.circleId,
      });
      await surveys().reload();
    },
  });

/** @param {Circle} [circle] omitted for a new circle */
const edit = circle =>
  runAction('circle', async () => (await queueImport(() => import('./circle-form.js'))).editCircle(circles(), circle));

/** @param {Circle} circle */
const nameOfCircle = circle => localizedName(circle.name);

/** @param {Circle} circle */
const openSurvey = ({ circleId }) =>
  surveys().value?.find(survey => survey.circleId === circleId && Date.parse(survey.closesAt) > now());

/** @param {Circle} circle */
function surveyCell(circle) {
  const open = openSurvey(circle);
  if (!open && !circle.satisfaction) return noValue;
  return html`<span class="prose"
    >${circle.satisfaction && satisfactionText(circle.satisfaction)}${
      open && html`<small>${texts.askedUntil(formatLongDay(localDate(open.closesAt)), open.answers)}</small>`
    }</span
  >`;
}

/** @param {Circle} circle */
const buttons = circle =>
  html`${
      surveys().value && !openSurvey(circle)
        ? html`<button aria-label=${`${texts.askPeople}: ${nameOfCircle(circle)}`} @click=${() => startSurvey(circle)}>
            ${texts.askPeople}
          </button>`
        : nothing
    }<button class="plain" aria-label=${`${texts.edit}: ${nameOfCircle(circle)}`} @click=${() => edit(circle)}>
      ${texts.edit}
    </button>`;

export function circlesPage() {
  const grades = rulebook().value?.rules.grades ?? [];
  const rank = (/** @type {Circle} */ circle) => grades.findIndex(grade => grade.code === circle.grade);
  const items = circles().value;
  return html`<main>
    <div class="page-actions">
      <button
        ?disabled=${!items?.length}
        @click=${() =>
          runAction('form', () => import('./report.js').then(({ downloadReport }) => downloadReport(items ?? [])))}
      >
        ${sign('download')}${texts.form}
      </button>
      <button class="go" @click=${() => edit()}>${icon('plus')}${texts.newCircle}</button>
    </div>
    ${dataTable({
      label: texts.circles,
      source: [circles(), surveys()].find(source => source.error),
      rows: items,
      key: circle => circle.circleId,
      href: circle => `/circle/?id=${circle.circleId}`,
      sort: 'name',
      title: texts.circles,
      search: { label: texts.formColumns.name, text: circle => `${circle.name.zh} ${circle.name.en}` },
      empty: { icon: 'pin', text: texts.noCircles },
      columns: [
        { name: 'name', label: texts.formColumns.name, sortBy: nameOfCircle, cell: nameOfCircle },
        {
          name: 'grade',
          label: texts.formColumns.grade,
          sortBy: rank,
          cell: circle => {
            const grade = grades[rank(circle)];
            return html`${grade ? stateChip(localizedName(grade.name)) : stateChip(texts.noGrade, 'off')}
            ${circle.isPopulationEstimated ? html`<span class="chip estimate">${texts.estimate}</span>` : nothing}`;
          },
        },
        {
          name: 'basics',
          label: texts.basicsPresent,
          isNumber: true,
          sortBy: circle => circle.basicPresent,
          cell: circle => texts.of(circle.basicPresent, circle.basicOf),
        },
        {
          name: 'satisfied',
          label: texts.survey,
          sortBy: circle => circle.satisfaction?.satisfiedPercent ?? -1,
          cell: surveyCell,
        },
        actionsColumn(buttons),
      ],
    })}
  </main>`;
}
