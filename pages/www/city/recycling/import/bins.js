/// The part of a preview that only a list of points has: the map, the bins per day, and what the file leaves open.
import { commonTexts } from '../../../shared/i18n.js';
import { select } from '../../../shared/import/preview.js';
import { lazyView } from '../../../shared/lazy.js';
import { materialName, scheduleText, weekdaysText } from '../../../shared/materials.js';
import { html, live, nothing } from '../../../shared/render.js';
import { loadStyles } from '../../../shared/styles.js';
import { formatCount } from '../../../shared/table/table.js';
import { texts } from './texts.js';

await loadStyles(new URL('import.css', import.meta.url));

/** @typedef {import('../../../types.js').RecyclingImport} Result */
/** @typedef {Result['questions'][number]} Question */
/** @typedef {NonNullable<Result['bins']>} Bins */
/** @typedef {import('../../../shared/import/draft.js').Draft<Result>} Draft */

const maps = lazyView(
  () => import('../../../shared/map/map.js'),
  () => html`<div class="map listed-points"></div>`,
);

/** @type {{places?: Bins['places'], picture: import('../../../shared/map/map.js').MapContent}} */
let drawn = { picture: {} };

/** @param {Bins['places']} places */
function pointsMap(places) {
  if (places !== drawn.places)
    drawn = { places, picture: { spots: places.map(at => ({ at, colour: 'go', radius: 3.5 })), fit: places } };
  return maps(({ map }) => map(texts.map, drawn.picture, 'listed-points'));
}

/**
 * @param {string} code
 * @param {Result | null} result
 */
function nameOfCode(code, result) {
  const material = result?.bins?.materials.find(each => each.code === code);
  return material ? materialName(material) : code;
}

/**
 * Words the bins of a sample row.
 * @param {string} counts such as `glass:2 paper:1`
 * @param {Result | null} result
 */
export const binsText = (counts, result) =>
  counts
    .split(' ')
    .map(each => each.split(':'))
    .map(([code = '', count]) => `${nameOfCode(code, result)} × ${count}`)
    .join(commonTexts.comma);

/**
 * @param {Question} question
 * @param {Draft} draft
 */
const answerOf = ({ parameter, options }, draft) => draft.choices[parameter] ?? options[0]?.value ?? '';

/** @param {string} value such as `times-2` */
export function scheduleOf(value) {
  const [kind, ...parts] = value.split('-');
  const [number] = parts;
  if (kind === 'on') return weekdaysText(parts);
  if (!number) return texts.noSchedule;
  return scheduleText(kind === 'times' ? { timesAWeek: Number(number) } : { everyWeeks: Number(number) });
}

/**
 * @param {string} label
 * @param {Question} question
 * @param {Draft} draft
 * @param {(option: Question['options'][number]) => string} optionText
 */
const choice = (label, question, draft, optionText) =>
  select(
    label,
    question.options.map(option => [option.value, optionText(option)]),
    answerOf(question, draft),
    draft,
    value => draft.choose({ [question.parameter]: value }),
  );

/**
 * Ticks the materials of the rows that name none.
 * @param {Question} question
 * @param {Bins} bins
 * @param {Draft} draft
 */
function assumedMaterials(question, bins, draft) {
  const ticked = answerOf(question, draft).split(':');
  const offered = bins.materials.filter(material => !material.isNew);
  const toggle = (/** @type {string} */ toggled) => {
    const codes = offered.map(({ code }) => code).filter(code => ticked.includes(code) !== (code === toggled));
    return draft.choose({ materials: codes.join(':') || 'skip' });
  };
  return html`<fieldset class="row wrap">
    <legend>${texts.whichMaterials}</legend>
    ${offered.map(
      material =>
        html`<label class="pick"
          ><input
            type="checkbox"
            .checked=${live(ticked.includes(material.code))}
            ?disabled=${draft.isImporting}
            @change=${() => toggle(material.code)}
          /><span>${materialName(material)}</span></label
        >`,
    )}
  </fieldset>`;
}

/**
 * A question about the file's words. Volumes and schedules of materials are in `materialRow`.
 * @param {Question} question
 * @param {Result} result
 * @param {Draft} draft
 */
function wordQuestion(question, result, draft) {
  const word = question.options[0]?.examples[0]?.value ?? '';
  /** @type {Record<string, string>} */
  const answers = texts.answers;
  switch (question.parameter.split('.')[0]) {
    case 'material':
      return choice(texts.whatIs(word), question, draft, ({ value }) =>
        value.startsWith('new:')
          ? texts.newMaterial(nameOfCode(value.slice('new:'.length), result))
          : (answers[value] ?? nameOfCode(value, result)),
      );
    case 'frequency':
      return choice(texts.howOften(word), question, draft, ({ value }) =>
        value === 'none' ? texts.asMaterial : scheduleOf(value),
      );
    case 'samePlace':
      return choice(texts.samePlace, question, draft, ({ value }) => answers[value] ?? value);
    case 'network':
      return choice(texts.network, question, draft, ({ label }) => label || texts.withoutSensors);
    default:
      return nothing;
  }
}

/**
 * @param {Bins['materials'][number]} material
 * @param {Result} result
 * @param {Draft} draft
 */
function materialRow(material, { questions }, draft) {
  const [litres, schedule] = ['litres', 'schedule'].map(kind =>
    questions.find(each => each.parameter === `${kind}.${material.code}`),
  );
  const name = materialName(material);
  const load = texts.load(formatCount(material.bins), material.binsPerDay ? formatCount(material.binsPerDay) : '');
  /** @param {Event & {target: HTMLInputElement}} event */
  const setLitres = ({ target }) =>
    litres && target.reportValidity() && draft.choose({ [litres.parameter]: String(target.valueAsNumber) });
  return html`<li role="group" aria-label=${name}>
    <p>
      <b>${name}${material.isNew ? html` <span class="chip">${texts.isNew}</span>` : nothing}</b
      ><small class=${material.binsPerDay ? '' : 'hot'}>${load}</small>
    </p>
    ${
      litres
        ? html`<label class="field"
            >${texts.volume}<input
              type="number"
              required
              min="1"
              max="50000"
              .value=${answerOf(litres, draft)}
              ?disabled=${draft.isImporting}
              @change=${setLitres}
          /></label>`
        : nothing
    }${schedule ? choice(texts.schedule, schedule, draft, ({ value }) => scheduleOf(value)) : nothing}
  </li>`;
}

/**
 * @param {Result} result
 * @param {Draft} draft
 */
export function binsPart(result, draft) {
  const { bins, questions } = result;
  if (!bins) return nothing;
  const assumed = questions.find(({ parameter }) => parameter === 'materials');
  return html`${bins.places.length ? pointsMap(bins.places) : nothing}${assumed ? assumedMaterials(assumed, bins, draft) : nothing}
    <div class="listed-words">${questions.map(question => wordQuestion(question, result, draft))}</div>
    <ul class="listed-materials">
      ${bins.materials.filter(material => material.bins).map(material => materialRow(material, result, draft))}
    </ul>`;
}
