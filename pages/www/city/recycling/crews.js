/// Crews: their vehicle, depot, daily shift and logins.
import { ask, insist, send } from '../../shared/api.js';
import { go, view } from '../../shared/address.js';
import { askFor } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { Sentence, say } from '../../shared/words.js';
import { peopleOf } from '../people.js';
import { placeOf, placeToAsk } from '../placed.js';
import { MATERIALS, addButton, confirmRetire, detailHeading, editLatest, heading, linkTo, list } from './parts.js';
import { plants, reload } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Crew} Crew */
/** @typedef {import('../../shared/deed.js').Field} Field */

const SKILLS = /** @type {const} */ (['bulky', 'appliance', 'two_persons']);

/** @type {() => import('../../shared/fresh.js').Fresh<Crew[]>} */
const crews = fresh(async () => (await ask('GET', '/v1/crews')).items, 30);

/** @param {Crew} [crew] @returns {Field[]} */
const fields = crew => [
  { name: 'name', label: say.name, value: crew?.name, max: 80 },
  { name: 'plantId', label: words.unloadsAt, kind: 'choice', value: crew?.plantId, options: (plants().value ?? []).map(plant => [plant.plantId, plant.name]) },
  { name: 'shiftStart', label: words.shiftStart, kind: 'time', value: crew?.shiftStart ?? '08:00' },
  // A time input has no 24:00, and the API reads 00:00 as the end of the day.
  { name: 'shiftEnd', label: words.shiftEnd, hint: words.shiftHint, kind: 'time', value: crew?.shiftEnd.replace('24:00', '00:00') ?? '17:00' },
  { name: 'breakStart', label: words.breakStart, hint: words.optional, kind: 'time', value: crew?.breakStart, isOptional: true },
  { name: 'breakMinutes', label: words.breakMinutes, hint: words.optional, kind: 'number', min: 1, max: 240, value: crew?.breakMinutes, isOptional: true },
  { name: 'maxKilograms', label: words.maxKilograms, kind: 'number', min: 1, max: 40_000, value: crew?.maxKilograms ?? 1500 },
  { name: 'maxLitres', label: words.maxLitres, kind: 'number', min: 1, max: 100_000, value: crew?.maxLitres ?? 12_000 },
  ...SKILLS.map(skill => /** @type {Field} */ ({ name: skill, label: words.skills[skill], kind: 'tick', value: crew?.skills.includes(skill) ?? true })),
  ...MATERIALS.map(material => /** @type {Field} */ ({ name: material, label: words.emptiesBins(words.materials[material]), kind: 'tick', value: crew?.materials.includes(material) ?? false })),
];

/** @param {import('../../shared/deed.js').Answers} answers */
function requestBody(answers) {
  const { name, plantId, shiftStart, shiftEnd, breakStart, breakMinutes } = answers;
  const materials = MATERIALS.filter(material => answers[material]);
  if (!materials.length && !answers.bulky && !answers.appliance) throw new Sentence(words.collectsNothing);
  return {
    name, plantId, shiftStart, shiftEnd, materials, skills: SKILLS.filter(skill => answers[skill]), depot: placeOf(answers),
    breakStart: breakStart || undefined, breakMinutes: Number(breakMinutes) || undefined,
    maxKilograms: Number(answers.maxKilograms), maxLitres: Number(answers.maxLitres),
  };
}

/** @param {Crew} [crew] @param {string} [match] */
function crewForm(crew, match) {
  const depot = placeToAsk(crew?.depot ?? plants().value?.[0]?.place);
  askFor({
    title: crew ? words.actionOn(words.edit, crew.name) : words.addCrew, button: say.save, done: say.saved,
    text: () => html`<h3>${words.depot}</h3>${depot.part()}`,
    fields: [...depot.fields, ...fields(crew)],
    run: async answers => {
      const body = requestBody(answers);
      const saved = await (crew ? insist('PUT', `/v1/crews/${crew.crewId}`, body, { match }) : insist('POST', '/v1/crews', body));
      await reload(crews());
      // A new crew needs a login next.
      if (!crew) go(linkTo('crews', saved.crewId));
    },
  });
}

/** @param {Crew} crew */
const shiftText = crew => `${crew.shiftStart}–${crew.shiftEnd} · ${words.shiftStates[crew.shift]}`;

/** @param {Crew} crew */
const retire = crew => confirmRetire(crew.name, words.retireCrew, async () => {
  await insist('POST', `/v1/crews/${crew.crewId}/retire`);
  await reload(crews());
  go(linkTo('crews'), true);
});

/** @param {Crew} crew */
const crewDetails = crew => html`${detailHeading('crews', crew.name, shiftText(crew))}
  <section class="card"><dl class="bill">
      <div><dt>${words.unloadsAt}</dt><dd>${plants().value?.find(plant => plant.plantId === crew.plantId)?.name}</dd></div>
      <div><dt>${words.vehicle}</dt><dd>${words.weightAndVolume(crew.maxKilograms, crew.maxLitres)}</dd></div></dl>
    <ul>${[...crew.skills.map(skill => words.skills[skill]), ...crew.materials.map(material => words.emptiesBins(words.materials[material]))].map(text => html`<li class="row">${icon('check')}${text}</li>`)}</ul>
    <div class="pair"><button ?disabled=${!plants().value} @click=${() => editLatest(() => send('GET', `/v1/crews/${crew.crewId}`), crewForm)}>${words.edit}</button>
      <button @click=${() => retire(crew)}>${words.retire}</button></div></section>
  ${peopleOf(`crew:${crew.crewId}`, 'crew')}`;

/** @param {Crew} crew */
const row = crew => html`<li>${icon('truck')}<span class="grow"><a href=${linkTo('crews', crew.crewId)}>${crew.name}</a><small>${shiftText(crew)}</small></span></li>`;

export function crewsSection() {
  const opened = crews().value?.find(crew => crew.crewId === view().id);
  if (opened) return crewDetails(opened);
  const plantCount = plants().value?.length;
  return html`${heading(words.sections.crews, words.aboutCrews, plantCount ? addButton(words.addCrew, () => crewForm()) : '')}
    ${plantCount === 0 ? html`<p class="note">${icon('help')}<span>${words.plantFirst}</span><a class="button" href=${linkTo('plants')}>${words.steps.plant}</a></p>` : nothing}
    ${list(crews(), words.noCrews, row)}`;
}
