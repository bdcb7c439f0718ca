/// The front of a simulated recycling bin: its display, its keypad and its door.
import { nameOf } from '/0/shared/names.js';
import { html, nothing, redraw } from '/0/shared/render.js';
import { weight } from '/0/shared/weights.js';
import { operate, texts, yuan } from './demo.js';
import { keypad } from './keypad.js';

const words = texts.devices;

/** Why the bin refused the last code, or why it could not be operated. */
let problem = '';

async function act(path, parameters, onChange) {
  try {
    const bin = await operate(`bins/${path}`, parameters);
    problem = bin.refusal ? (words.refusals[bin.refusal] ?? words.refusals.wrong_code) : '';
    onChange?.(bin);
  } catch (failure) {
    problem = words.outOfOrder(failure.message);
  }
  redraw();
}

function message(bin, weighed) {
  if (bin.isOpen) return words.doorOpen;
  if (problem) return problem;
  if (!weighed) return words.enterBinCode;
  return weighed.isHeld
    ? words.held(weight(weighed.grams))
    : words.credited(weight(weighed.grams), yuan(weighed.creditFen));
}

/**
 * @param {{grams: number, weighed?: object, weightChoice?: unknown, onChange?: (bin: object) => void}} options `grams`
 *   is what the visitor puts in
 */
export const binPanel = (bin, { grams, weighed, weightChoice = nothing, onChange }) =>
  html`<section class="machine">
    <h2>${words.materials[bin.material]}<small>${nameOf(bin)}</small></h2>
    <div class="level ${bin.fillPercent >= 80 ? 'full' : ''}">
      <svg class="gauge" viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true">
        <path d="M0 4H100"></path>
        <path d="M0 4H${bin.fillPercent}"></path></svg
      ><b>${words.percentFull(bin.fillPercent)}</b>
    </div>
    <p class="display" role="status">${message(bin, weighed)}</p>
    ${
      bin.isOpen
        ? html`${weightChoice}<button class="go big" @click=${() => act('put-in', { bin: bin.binId, grams }, onChange)}>
              ${words.putIn(weight(grams))}
            </button>`
        : keypad(words.binCode, code => act('enter', { bin: bin.binId, code }, onChange))
    }
  </section>`;
