/// Crews: their vehicle, depot, daily shift and logins.
import { requestJson, requestWithRetry, sendRequest } from '../../shared/api.js';
import { navigate, urlState } from '../../shared/url-state.js';
import { openFormDialog, runAction } from '../../shared/forms.js';
import { lazyView, linePlaceholder, queueImport } from '../../shared/lazy.js';
import { html, icon, nothing } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { WEEKDAYS, materialName, weekdaysText } from '../../shared/materials.js';
import { nameOf } from '../../shared/names.js';
import { UserError, formatClock, commonTexts } from '../../shared/i18n.js';
import { dataTable, noValue, stateChip } from '../../shared/table/table.js';
import { materials } from '../lists.js';
import { loginsCard } from '../people.js';
import { placeOf, placeInput } from '../place-input.js';
import {
  addButton,
  confirmRetire,
  detailHeading,
  editLatest,
  introduction,
  linkTo,
  nameColumn,
  nameFields,
  tickedWeekdays,
  ticksField,
  weekdaysField,
} from './parts.js';
import { plants, reload } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Crew} Crew */
/** @typedef {import('../../shared/forms.js').Field} Field */

const SKILLS = /** @type {const} */ (['bulky', 'appliance', 'two_persons']);

/** @type {() => import('../../shared/polling.js').Polled<Crew[]>} */
const crews = polled(async () => (await requestJson('GET', '/v1/crews')).items, 30);

/**
 * Of a family with one of its codes, a crew takes only the listed materials.
 * @param {Crew} crew
 */
function materialsOf({ materials: families, materialCodes = [] }) {
  const all = materials().value ?? [];
  const narrowed = all.filter(each => materialCodes.includes(each.code)).map(each => each.material);
  return all.filter(
    each =>
      families.includes(each.material) && (materialCodes.includes(each.code) || !narrowed.includes(each.material)),
  );
}

/**
 * @param {Crew} [crew]
 * @returns {Field[]}
 */
const fields = crew => [
  ...nameFields(crew),
  {
    name: 'plantId',
    label: texts.unloadsAt,
    kind: 'choice',
    value: crew?.plantId,
    options: (plants().value ?? []).map(plant => [plant.plantId, nameOf(plant)]),
  },
  { name: 'shiftStart', label: texts.shiftStart, kind: 'time', value: crew?.shiftStart ?? '08:00' },
  // A time input has no 24:00, and the API reads 00:00 as the end of the day.
  {
    name: 'shiftEnd',
    label: texts.shiftEnd,
    hint: texts.shiftHint,
    kind: 'time',
    value: crew?.shiftEnd.replace('24:00', '00:00') ?? '17:00',
  },
  weekdaysField(texts.workingDays, crew?.weekdays ?? WEEKDAYS, texts.workingDaysHint),
  { name: 'worksOnHolidays', label: texts.worksOnHolidays, kind: 'tick', value: crew?.worksOnHolidays ?? false },
  ticksField({
    name: 'takes',
    label: texts.binsOf,
    options: (materials().value ?? []).map(each => [each.code, materialName(each)]),
    ticked: crew ? materialsOf(crew).map(each => each.code) : [],
  }),
  {
    name: 'breakStart',
    label: texts.breakStart,
    isFolded: true,
    hint: texts.optional,
    kind: 'time',
    value: crew?.breakStart,
    isOptional: true,
  },
  {
    name: 'breakMinutes',
    label: texts.breakMinutes,
    isFolded: true,
    hint: texts.optional,
    kind: 'number',
    min: 1,
    max: 240,
    value: crew?.breakMinutes,
    isOptional: true,
  },
  {
    name: 'maxKilograms',
    label: texts.maxKilograms,
    isFolded: true,
    kind: 'number',
    min: 1,
    max: 40_000,
    value: crew?.maxKilograms ?? 1500,
  },
  {
    name: 'maxLitres',
    label: texts.maxLitres,
    isFolded: true,
    kind: 'number',
    min: 1,
    max: 100_000,
    value: crew?.maxLitres ?? 12_000,
  },
  ...SKILLS.map(
    skill =>
      /** @type {Field} */ ({
        name: skill,
        label: texts.skills[skill],
        kind: 'tick',
        value: crew?.skills.includes(skill) ?? true,
      }),
  ),
];

/** @param {import('../../shared/forms.js').FormValues} answers */
function requestBody(answers) {
  const { name, secondName, plantId, shiftStart, shiftEnd, breakStart, breakMinutes } = answers;
  const all = materials().value ?? [];
  const taken = all.filter(each => answers[`takes ${each.code}`]);
  const partlyTaken = all.filter(each => !taken.includes(each)).map(each => each.material);
  if (!taken.length && !answers.bulky && !answers.appliance) throw new UserError(texts.collectsNothing);
  return {
    name,
    secondName,
    plantId,
    shiftStart,
    shiftEnd,
    materials: [...new Set(taken.map(each => each.material))],
    materialCodes: taken.filter(each => partlyTaken.includes(each.material)).map(each => each.code),
    weekdays: tickedWeekdays(answers),
    worksOnHolidays: Boolean(answers.worksOnHolidays),
    skills: SKILLS.filter(skill => answers[skill]),
    depot: placeOf(answers),
    breakStart: breakStart || undefined,
    breakMinutes: Number(breakMinutes) || undefined,
    maxKilograms: Number(answers.maxKilograms),
    maxLitres: Number(answers.maxLitres),
  };
}

const dependents = () => queueImport(() => import('../collections/support/crew-dependents.js'));

/**
 * @param {Crew} [crew]
 * @param {string} [match]
 */
function crewForm(crew, match) {
  const depot = placeInput(crew?.depot ?? plants().value?.[0]?.place);
  openFormDialog({
    title: crew ? texts.actionOn(texts.edit, nameOf(crew)) : texts.addCrew,
    button: commonTexts.save,
    successText: commonTexts.saved,
    text: () =>
      html`<h3>${texts.depot}</h3>
        ${depot.part()}`,
    fields: [...depot.fields, ...fields(crew)],
    run: async answers => {
      const body = requestBody(answers);
      if (crew) {
        const save = () => requestWithRetry('PUT', `/v1/crews/${crew.crewId}`, body, { match });
        await (await dependents()).saveEdit(crew.crewId, () => save().then(() => reload(crews())));
        return;
      }
      const added = await requestWithRetry('POST', '/v1/crews', body);
      await reload(crews());
      // Opens a new crew's page, where the operator creates its login.
      navigate(linkTo('crews', added.crewId));
    },
  });
}

/** @param {Crew} crew */
const shiftHours = crew => `${formatClock(crew.shiftStart)}–${formatClock(crew.shiftEnd)}`;

/** @param {Crew} crew */
const daysText = ({ weekdays = [...WEEKDAYS] }) =>
  weekdays.length === WEEKDAYS.length ? texts.everyDay : weekdaysText(weekdays);

/** @param {Crew} crew */
const plantName = crew =>
  plants()
    .value?.filter(plant => plant.plantId === crew.plantId)
    .map(nameOf);

/** @param {Crew} crew */
const retire = crew =>
  runAction('dependents', async () => {
    const { crewDependents } = await dependents();
    const { description, cancels } = await crewDependents(crew.crewId);
    const run = async () => {
      await requestWithRetry('POST', `/v1/crews/${crew.crewId}/retire?cancelsAtMost=${cancels}`);
      await reload(crews());
      navigate(linkTo('crews'), true);
    };
    confirmRetire(nameOf(crew), texts.retireCrew, run, description);
  });

const shift = lazyView(() => import('../collections/support/crew-shift.js'), linePlaceholder);

/** @param {Crew} crew */
const shiftText = crew => (crew.suspendedFor ? texts.offRoad : texts.shiftStates[crew.shift]);

/** @param {Crew} crew */
const crewDetails = crew =>
  html`${detailHeading('crews', nameOf(crew), `${shiftHours(crew)} · ${shiftText(crew)}`)}
    <section class="card">
      <dl class="bill">
        <div>
          <dt>${texts.workingDays}</dt>
          <dd>${daysText(crew)}</dd>
        </div>
        <div>
          <dt>${texts.unloadsAt}</dt>
          <dd>${plantName(crew)}</dd>
        </div>
        <div>
          <dt>${texts.vehicle}</dt>
          <dd>${texts.weightAndVolume(crew.maxKilograms, crew.maxLitres)}</dd>
        </div>
      </dl>
      <ul>
        ${[
          ...crew.skills.map(skill => texts.skills[skill]),
          ...materialsOf(crew).map(material => texts.emptiesBins(materialName(material))),
          ...(crew.worksOnHolidays ? [texts.worksOnHolidays] : []),
        ].map(text => html`<li class="row">${icon('check')}${text}</li>`)}
      </ul>
      <div class="pair">
        <button
          ?disabled=${!plants().value || !materials().value}
          @click=${() => editLatest(() => sendRequest('GET', `/v1/crews/${crew.crewId}`), crewForm)}
        >
          ${texts.edit}
        </button>
        <button @click=${() => retire(crew)}>${texts.retire}</button>
      </div>
    </section>
    ${shift(({ shiftCards }) => shiftCards(crew, crews().value ?? [], plants().value ?? [], crews().reload))}
    ${loginsCard(`crew:${crew.crewId}`, 'crew')}`;

const crewsTable = () =>
  dataTable({
    label: texts.sections.crews,
    source: crews(),
    rows: crews().value,
    key: crew => crew.crewId,
    href: crew => linkTo('crews', crew.crewId),
    sort: 'name',
    empty: { icon: 'truck', text: texts.noCrews },
    columns: [
      nameColumn(),
      {
        name: 'state',
        label: texts.status,
        sortBy: crew => crew.shift,
        cell: crew => stateChip(shiftText(crew), crew.suspendedFor ? 'hot' : crew.shift === 'started' ? '' : 'off'),
      },
      {
        name: 'shift',
        label: texts.shift,
        sortBy: crew => crew.shiftStart,
        cell: crew => html`${shiftHours(crew)}<small>${daysText(crew)}</small>`,
      },
      { label: texts.bins, cell: crew => materialsOf(crew).map(materialName).join(commonTexts.comma) || noValue },
      { label: texts.unloadsAt, cell: plantName },
      {
        name: 'vehicle',
        label: texts.vehicle,
        isNumber: true,
        sortBy: crew => crew.maxKilograms,
        cell: crew => texts.weightAndVolume(crew.maxKilograms, crew.maxLitres),
      },
    ],
  });

export function crewsSection() {
  const opened = crews().value?.find(crew => crew.crewId === urlState().id);
  if (opened) return crewDetails(opened);
  const plantCount = plants().value?.length;
  return html`${introduction(texts.aboutCrews, materials().value && plantCount ? addButton(texts.addCrew, () => crewForm()) : '')}
  ${
    plantCount === 0
      ? html`<p class="note">
          ${icon('help')}<span>${texts.plantFirst}</span
          ><a class="button" href=${linkTo('plants')}>${texts.steps.plant}</a>
        </p>`
      : nothing
  }
  ${crewsTable()}`;
}
