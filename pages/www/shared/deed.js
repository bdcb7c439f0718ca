/// What somebody does: once, however often it is tapped; and what must be known for it, asked above the page.
import { draw, html, icon, nothing, sheet, tell } from './draw.js';
import { currencySign, reason, say, toMajor } from './words.js';

/** @typedef {import('./draw.js').Part} Part */
/**
 * @typedef {{name: string, label: string, kind?: 'text' | 'long' | 'number' | 'money' | 'tel' | 'date' | 'time' | 'choice' | 'tick' | 'password', value?: string | number | boolean,
 *   options?: readonly (readonly [string, string])[], isOptional?: boolean, min?: number, max?: number, step?: number, hint?: string, currency?: string}} Field
 * @typedef {Record<string, string>} Answers without spaces around them; '' where nothing was said, 'yes' for a tick, E.164 for 'tel', minor units for 'money'
 * @typedef {{title: string, text?: () => Part, fields?: Field[], button: string, isHot?: boolean, run: (answers: Answers) => Promise<unknown>, done?: string}} Question
 */

const underWay = new Set();
/** @param {string} key */
export const isUnderWay = key => underWay.has(key);

/**
 * @param {string} key of the deed: while it is under way, it is not begun again
 * @param {() => Promise<unknown>} work
 * @param {string} [done] what is said then
 */
export async function once(key, work, done) {
  if (underWay.has(key)) return;
  underWay.add(key);
  draw();
  try {
    await work();
    if (done) tell(done);
  } catch (failure) {
    tell(reason(failure));
  }
  underWay.delete(key);
  draw();
}

/** @param {Field} field */
export function fieldPart(field) {
  const { name, label, kind = 'text', value = '', isOptional, hint } = field;
  const more = html`${label}${kind === 'money' ? ` (${currencySign(field.currency)})` : ''}${hint ? html`<small>${hint}</small>` : nothing}`;
  if (kind === 'tick') return html`<label class="tick"><input type="checkbox" name=${name} value="yes" ?checked=${Boolean(value)}><span>${more}</span></label>`;
  if (kind === 'choice') {
    return html`<label class="field">${more}<select name=${name} ?required=${!isOptional}>${(field.options ?? []).map(([key, text]) => html`<option value=${key} ?selected=${key === value}>${text}</option>`)}</select></label>`;
  }
  if (kind === 'long') return html`<label class="field">${more}<textarea name=${name} rows="3" ?required=${!isOptional} minlength=${field.min ?? nothing} maxlength=${field.max ?? nothing} .value=${String(value)}></textarea></label>`;
  if (kind === 'money') return html`<label class="field">${more}<input name=${name} inputmode="decimal" value=${value === '' ? '' : toMajor(Number(value), field.currency)} ?required=${!isOptional} autocomplete="off"></label>`;
  const isNumber = kind === 'number';
  return html`<label class="field">${more}<input name=${name} type=${kind} value=${String(value)} ?required=${!isOptional} autocomplete=${kind === 'password' ? 'new-password' : 'off'} spellcheck="false"
    min=${isNumber ? field.min ?? nothing : nothing} max=${isNumber ? field.max ?? nothing : nothing} step=${isNumber ? field.step ?? nothing : nothing}
    minlength=${isNumber ? nothing : field.min ?? nothing} maxlength=${isNumber ? nothing : field.max ?? nothing}></label>`;
}

/** @param {SubmitEvent} event @returns {Answers} */
export function answersOf(event) {
  event.preventDefault();
  return Object.fromEntries(Array.from(new FormData(/** @type {HTMLFormElement} */ (event.target)), ([name, value]) => [name, String(value).trim()]));
}

/** Converts phone numbers and amounts, or throws a Sentence. @param {Field[]} fields @param {Answers} answers */
export const readAnswers = async (fields, answers) => (fields.some(({ kind }) => kind === 'tel' || kind === 'money') ? import('./typed.js').then(({ convert }) => convert(fields, answers)) : answers);

/** @type {Question | null} */
let asked = null;
let wrong = '';

// "Back" leads away from the question, too.
addEventListener('popstate', () => { asked = null; });

/** @param {Question} question */
export function askFor(question) {
  asked = question;
  wrong = '';
  draw();
}

function close() {
  asked = null;
  draw();
}

/** @param {SubmitEvent} event */
function answer(event) {
  const answers = answersOf(event);
  const question = /** @type {Question} */ (asked);
  once('question', async () => {
    wrong = '';
    try {
      await question.run(await readAnswers(question.fields ?? [], answers));
      if (asked === question) asked = null;
      if (question.done) tell(question.done);
    } catch (failure) {
      wrong = reason(failure);
    }
  });
}

/** To be drawn at the end of each page that asks. */
export const questionPart = () => (asked ? sheet(asked.title, html`
  ${asked.text?.() ?? nothing}
  <form class="stack" @submit=${answer}>
    ${(asked.fields ?? []).map(fieldPart)}
    <p class="wrong" role="alert">${wrong ? html`${icon('warn')}${wrong}` : nothing}</p>
    <button class="big ${asked.isHot ? 'hot' : 'go'}" ?disabled=${isUnderWay('question')}>${isUnderWay('question') ? say.sending : asked.button}</button>
  </form>`, close) : nothing);
